package mirror

import (
	"strings"

	"go.etcd.io/bbolt"
)

// A bucket has the files of a log by path. With each value, bbolt writes up to three others again
// that share its page, however large they are. Each complete tile and bundle therefore has a nested
// bucket of its own, and is written once. Older versions stored them like other files. They do not
// see nested ones, and read those from the party.

// ownBucket returns the name of a complete file's bucket.
func ownBucket(path string) []byte { return []byte("/" + path) }

// getFile returns a file, nil if it is missing. It is valid until the transaction ends.
func getFile(files *bbolt.Bucket, path string) []byte {
	if own := files.Bucket(ownBucket(path)); own != nil {
		files = own
	}
	return files.Get([]byte(path))
}

func putFile(files *bbolt.Bucket, path string, content []byte) (err error) {
	if strings.HasPrefix(path, "tile/") && !strings.Contains(path, ".p/") {
		if files, err = files.CreateBucketIfNotExists(ownBucket(path)); err != nil {
			return err
		}
	}
	return files.Put([]byte(path), content)
}

func deleteFile(files *bbolt.Bucket, path string) error {
	if files.Bucket(ownBucket(path)) != nil {
		if err := files.DeleteBucket(ownBucket(path)); err != nil {
			return err
		}
	}
	return files.Delete([]byte(path))
}
