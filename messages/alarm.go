package messages

// AlarmEndsAfter is how long after its time an alarm can be called, in seconds. It is GIVE_UP_AFTER
// of the contract.
const AlarmEndsAfter = 30 * 24 * 3600
