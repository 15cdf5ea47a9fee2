package ethereum

// DeploymentGas returns the expected gas of a deployment's transactions with one key.
func DeploymentGas() []uint64 {
	return []uint64{gasKeyLog, gasRegistry, gasGateway, gasTally, gasAlarm, gasStageKey, gasActivation}
}
