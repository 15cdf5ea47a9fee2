//go:build !month

package main

import (
	"time"

	"kmsgateway/messages"
)

// processClock returns the clock of a node or party.
func processClock() messages.Clock { return time.Now }
