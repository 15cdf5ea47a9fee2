// Package contracts holds the Solidity contracts and their Go bindings: types, packers and
// unpackers of every call, event and error of GatewayContract, KMSRegistry, KeyLog, TallyContract,
// AlarmContract and the example dApps, with the bytecode to deploy them.
//
// The Solidity sources are in src, their tests in test; DESIGN.md explains them. .tools/bindgen
// writes bindings.go from the committed artifacts, which build.js writes. Work on Go code alone
// therefore needs no Node.
package contracts
