// Code generated via abigen V2 - DO NOT EDIT.
// This file is a generated binding and any manual changes will be lost.

package contracts

import (
	"bytes"
	"errors"
	"math/big"

	"github.com/ethereum/go-ethereum/accounts/abi"
	"github.com/ethereum/go-ethereum/accounts/abi/bind/v2"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
)

// Reference imports to suppress errors if they are not otherwise used.
var (
	_ = bytes.Equal
	_ = errors.New
	_ = big.NewInt
	_ = common.Big1
	_ = types.BloomLookup
	_ = abi.ConvertType
)

// Alarm is an auto generated low-level Go binding around an user-defined struct.
type Alarm struct {
	App         common.Address
	DueAt       *big.Int
	CallbackGas *big.Int
	State       uint8
	Coins       *big.Int
	Fee         *big.Int
	RefundTo    common.Address
	Data        []byte
}

// Attestation is an auto generated low-level Go binding around an user-defined struct.
type Attestation struct {
	KeyId     [32]byte
	Id        [32]byte
	Signature []byte
}

// Key is an auto generated low-level Go binding around an user-defined struct.
type Key struct {
	KeyId         [32]byte
	Index         uint32
	Status        uint8
	ActivatableAt uint64
	Treasury      common.Address
	FeeRate       *big.Int
	Ceremony      [32]byte
	Proposer      common.Address
	Mpk           []byte
	MpkPoint      []byte
	AttestKey     []byte
	AttestPoint   []byte
}

// KeyConfig is an auto generated low-level Go binding around an user-defined struct.
type KeyConfig struct {
	KeyId       [32]byte
	Mpk         []byte
	MpkPoint    []byte
	Ceremony    [32]byte
	Proposer    common.Address
	Result      [32]byte
	Certificate []byte
	Treasury    common.Address
	FeeRate     *big.Int
}

// KeyLogEntry is an auto generated low-level Go binding around an user-defined struct.
type KeyLogEntry struct {
	Author  common.Address
	Subject [32]byte
	R       [32]byte
	Vs      [32]byte
	Message []byte
}

// Options is an auto generated low-level Go binding around an user-defined struct.
type Options struct {
	Proof            uint8
	CallbackGasLimit uint32
	Deadline         uint64
	RefundTo         common.Address
}

// Outcome is an auto generated low-level Go binding around an user-defined struct.
type Outcome struct {
	Handle    [32]byte
	Status    uint8
	InputId   [32]byte
	Seed      [32]byte
	Plaintext []byte
	C1        []byte
	RestHash  [32]byte
}

// Request is an auto generated low-level Go binding around an user-defined struct.
type Request struct {
	App      common.Address
	KeyId    [32]byte
	Selector [4]byte
	Options  Options
}

// Settlement is an auto generated low-level Go binding around an user-defined struct.
type Settlement struct {
	RequestId   *big.Int
	Request     Request
	Outcomes    []Outcome
	Attestation []byte
}

// TallyKeysStagedKey is an auto generated low-level Go binding around an user-defined struct.
type TallyKeysStagedKey struct {
	KeyId         [32]byte
	KeyHash       [32]byte
	Key           []byte
	Status        uint8
	ActivatableAt uint64
	Ceremony      [32]byte
	Proposer      common.Address
}

// TallySettings is an auto generated low-level Go binding around an user-defined struct.
type TallySettings struct {
	KeyHash     [32]byte
	ClosesAt    uint32
	MinBallots  *big.Int
	Choices     uint8
	Weighted    bool
	CallbackGas *big.Int
}

// AlarmContractMetaData contains all meta data concerning the AlarmContract contract.
var AlarmContractMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"address\",\"name\":\"governor_\",\"type\":\"address\"},{\"internalType\":\"uint64\",\"name\":\"delay_\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"treasury_\",\"type\":\"address\"},{\"internalType\":\"uint96\",\"name\":\"feeRate_\",\"type\":\"uint96\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[],\"name\":\"GatewayAddressMissing\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"}],\"name\":\"GatewayAlarmCallbackFailed\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"length\",\"type\":\"uint256\"}],\"name\":\"GatewayAlarmDataTooLong\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"},{\"internalType\":\"enumAlarmState\",\"name\":\"state\",\"type\":\"uint8\"}],\"name\":\"GatewayAlarmNotPending\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"}],\"name\":\"GatewayAlarmOfAnotherApp\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"dueAt\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"earliest\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"latest\",\"type\":\"uint256\"}],\"name\":\"GatewayAlarmTimeInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"possibleAt\",\"type\":\"uint256\"}],\"name\":\"GatewayAlarmTooEarly\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"possibleBefore\",\"type\":\"uint256\"}],\"name\":\"GatewayAlarmTooLate\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"limit\",\"type\":\"uint256\"}],\"name\":\"GatewayCallbackGasInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"available\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"needed\",\"type\":\"uint256\"}],\"name\":\"GatewayCallbackGasMissing\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"reason\",\"type\":\"bytes\"}],\"name\":\"GatewayChangeFailed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayChangeInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"executableAt\",\"type\":\"uint256\"}],\"name\":\"GatewayChangeTooEarly\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"executableUntil\",\"type\":\"uint256\"}],\"name\":\"GatewayChangeTooLate\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"GatewayChangeUnknown\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayNotGovernor\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"GatewayNothingToWithdraw\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayOnlyScheduled\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayRefundAddressMissing\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"GatewayTransferFailed\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"paid\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"needed\",\"type\":\"uint256\"}],\"name\":\"GatewayUnderpriced\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"}],\"name\":\"AlarmAbandoned\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"dueAt\",\"type\":\"uint64\"},{\"indexed\":false,\"internalType\":\"uint32\",\"name\":\"callbackGas\",\"type\":\"uint32\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"coins\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"fee\",\"type\":\"uint256\"}],\"name\":\"AlarmBooked\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"}],\"name\":\"AlarmEnded\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":false,\"internalType\":\"address\",\"name\":\"treasury\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint96\",\"name\":\"feeRate\",\"type\":\"uint96\"}],\"name\":\"AlarmFeeChanged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"}],\"name\":\"AlarmRepeated\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"bool\",\"name\":\"callbackSucceeded\",\"type\":\"bool\"}],\"name\":\"AlarmRung\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"ChangeCancelled\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"action\",\"type\":\"bytes\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"executableAt\",\"type\":\"uint64\"}],\"name\":\"ChangeScheduled\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":false,\"internalType\":\"address\",\"name\":\"governor\",\"type\":\"address\"}],\"name\":\"GovernorChanged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"amount\",\"type\":\"uint256\"}],\"name\":\"Withdrawn\",\"type\":\"event\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"}],\"name\":\"alarmOf\",\"outputs\":[{\"components\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"uint40\",\"name\":\"dueAt\",\"type\":\"uint40\"},{\"internalType\":\"uint24\",\"name\":\"callbackGas\",\"type\":\"uint24\"},{\"internalType\":\"enumAlarmState\",\"name\":\"state\",\"type\":\"uint8\"},{\"internalType\":\"uint128\",\"name\":\"coins\",\"type\":\"uint128\"},{\"internalType\":\"uint128\",\"name\":\"fee\",\"type\":\"uint128\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"},{\"internalType\":\"bytes\",\"name\":\"data\",\"type\":\"bytes\"}],\"internalType\":\"structAlarm\",\"name\":\"\",\"type\":\"tuple\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint64\",\"name\":\"dueAt\",\"type\":\"uint64\"},{\"internalType\":\"uint32\",\"name\":\"callbackGas\",\"type\":\"uint32\"},{\"internalType\":\"uint256\",\"name\":\"coins\",\"type\":\"uint256\"},{\"internalType\":\"bytes\",\"name\":\"data\",\"type\":\"bytes\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"}],\"name\":\"book\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"}],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"cancel\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"}],\"name\":\"cancelAlarm\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"creditOf\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"amount\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"delay\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"executableAt\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"action\",\"type\":\"bytes\"}],\"name\":\"execute\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"}],\"name\":\"expire\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint32\",\"name\":\"callbackGas\",\"type\":\"uint32\"}],\"name\":\"feeOf\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"feeRate\",\"outputs\":[{\"internalType\":\"uint96\",\"name\":\"\",\"type\":\"uint96\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"fees\",\"outputs\":[{\"internalType\":\"uint128\",\"name\":\"\",\"type\":\"uint128\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"governor\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"}],\"name\":\"ring\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"succeeded\",\"type\":\"bool\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"action\",\"type\":\"bytes\"}],\"name\":\"schedule\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"treasury_\",\"type\":\"address\"},{\"internalType\":\"uint96\",\"name\":\"feeRate_\",\"type\":\"uint96\"}],\"name\":\"setFee\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"governor_\",\"type\":\"address\"}],\"name\":\"setGovernor\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"treasury\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"waiting\",\"outputs\":[{\"internalType\":\"uint32\",\"name\":\"\",\"type\":\"uint32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"withdraw\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"withdrawFees\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "AlarmContract",
	Bin: "0x60a03461015457601f6125fe38819003918201601f19168301916001600160401b0383118484101761015857808492608094604052833981010312610154576100478161016c565b602082015190916001600160401b038216820361015457606061006c6040830161016c565b9101516001600160601b03811693909290848403610154576001600160a01b031690811561014557608052600480546001600160a01b031916821790556040519081527f5ffbefd23f1844198adf645535c8dce8d9f3f2f9f5e917bf4e3aa8fc90299a9090602090a16001600160a01b03168015610145577f19530708290df806edd68c4062a89d7d7bf09ec72e8184c2acd4e7bdc180b538928160409360018060a01b03199060a01b161760015582519182526020820152a160405161247d908161018182396080518181816101fc015261104a0152f35b6349acd00960e01b5f5260045ffd5b5f80fd5b634e487b7160e01b5f52604160045260245ffd5b51906001600160a01b03821682036101545756fe6080806040526004361015610012575f80fd5b5f3560e01c9081630948de591461178d5750806309c5eabe146115c85780630c340a241461157757806319f7b541146115255780631a217daa146114505780631e0d3a67146111b3578063476343ee1461112857806351cff8d9146110bf57806361d027b31461106e5780636a42b8f81461100c5780637580725014610fa95780637f47e83a14610f575780637fcb1328146107f857806382728dcc146107b2578063978bbdb9146107745780639af1d35a14610725578063b405c549146106e5578063c42cf535146105e4578063c4d252f51461049e578063c64417981461040a5763db26e34d14610103575f80fd5b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065760043567ffffffffffffffff811161040657610152903690600401611880565b9073ffffffffffffffffffffffffffffffffffffffff6004541633036103da577fffffffff00000000000000000000000000000000000000000000000000000000813581811690600485106103c6575b50167f0948de5900000000000000000000000000000000000000000000000000000000810361038d575060025b801515908161034b575b50610323576101e9368383611989565b602081519101209067ffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001667ffffffffffffffff4216019067ffffffffffffffff82116102f657602093847fb471ec8bc9568dd2bf446b836703bd9021ffe9dfd770cdee5f089a49ac1426be928594855f526005835267ffffffffffffffff60405f20911690817fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000082541617905560407fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f868351978896858852818689015260608801375f878583890101015201168301019083830152030190a2604051908152f35b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b7f22222199000000000000000000000000000000000000000000000000000000005f5260045ffd5b90507f07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff811681036102f65760051b600401806004116102f6578214155f6101d9565b7fc42cf53500000000000000000000000000000000000000000000000000000000036103be5760ff60015b166101cf565b60ff5f6103b8565b828092508560040360031b1b16165f6101a2565b7f35ed8471000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b5f80fd5b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261040657600435610445816121b1565b64ffffffffff815460a01c169162278d0083018093116102f657824210610472576104709250612225565b005b827fa843dc86000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065760043573ffffffffffffffffffffffffffffffffffffffff6004541633036103da57805f52600560205267ffffffffffffffff60405f20541615806105c6575b61059b57805f52600560205260405f207fffffffffffffffffffffffffffffffffffffffffffffffff00000000000000008154169055805f52600660205260405f207fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000081541690557fef2393afd41f32c607a123de95d703349edd33ea1d86af21535ea8040ec7d9845f80a2005b7fb434d851000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b50805f52600660205267ffffffffffffffff60405f2054161561050d565b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065761061b61185d565b3033036106bd5773ffffffffffffffffffffffffffffffffffffffff168015610695576020817f5ffbefd23f1844198adf645535c8dce8d9f3f2f9f5e917bf4e3aa8fc90299a90927fffffffffffffffffffffffff00000000000000000000000000000000000000006004541617600455604051908152a1005b7f49acd009000000000000000000000000000000000000000000000000000000005f5260045ffd5b7f858770ca000000000000000000000000000000000000000000000000000000005f5260045ffd5b34610406575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261040657602063ffffffff5f5416604051908152f35b34610406575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065760206fffffffffffffffffffffffffffffffff5f5460601c16604051908152f35b34610406575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261040657602060015460a01c604051908152f35b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065760206107ee600435611b24565b6040519015158152f35b60a07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065760043567ffffffffffffffff8116808203610406576024359063ffffffff82168083036104065760443560643567ffffffffffffffff81116104065761086c903690600401611880565b92906084359573ffffffffffffffffffffffffffffffffffffffff871680970361040657428611801590610f42575b610ef75782158015610eeb575b610ebf576101008511610e93578615610e6b576108cd6108c7826119fb565b856119ee565b803410610e3c5750833403943486116102f6575f549767ffffffffffffffff8960201c1667ffffffffffffffff81146102f657600101604051602081019046825230604082015267ffffffffffffffff831660608201523360808201523460a082015260c0808201523660e0820152365f6101008301375f602060e03684010101526109ad60208260e07fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f36011682010103017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810183528261190e565b5190209963ffffffff811663ffffffff81146102f6576bffffffffffffffff0000000063ffffffff60017fffffffffffffffffffffffffffffffffffffffff0000000000000000000000009301169360201b16911617175f5560405192610a13846118f1565b33845264ffffffffff602085019b168b5262ffffff6040850191168152606084019060018252610a7e60808601966fffffffffffffffffffffffffffffffff8a16885260a08701956fffffffffffffffffffffffffffffffff8c16875260c088019586523691611989565b9b60e086019c8d528b5f52600360205273ffffffffffffffffffffffffffffffffffffffff8060405f20975116167fffffffffffffffffffffffff000000000000000000000000000000000000000087541617865551907fffffffff0000000000000000ffffffffffffffffffffffffffffffffffffffff78ffffffffff00000000000000000000000000000000000000007bffffff000000000000000000000000000000000000000000000000008854935160c81b169360a01b1691161717845551916005831015610e0f577fffffffffffffffffffffffffffffffff000000000000000000000000000000006fffffffffffffffffffffffffffffffff60039673ffffffffffffffffffffffffffffffffffffffff957fffffff00ffffffffffffffffffffffffffffffffffffffffffffffffffffffff7cff0000000000000000000000000000000000000000000000000000000089549260e01b1691161787555116915160801b16176001840155511673ffffffffffffffffffffffffffffffffffffffff6002830191167fffffffffffffffffffffffff000000000000000000000000000000000000000082541617905501955195865167ffffffffffffffff8111610de257610c528254611a70565b601f8111610d91575b50806020988990601f8311600114610cf4575f92610ce9575b50507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8260011b9260031b1c19161790555b6040519384528584015260408301526060820152817f3a894107634bdde9c3bc7e067995947fa4c884e144012cc8765634eb61bd353660803393a3604051908152f35b015190508980610c74565b5f858152828120937fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe016905b818110610d7a5750908460019594939210610d43575b505050811b019055610ca6565b01517fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff60f88460031b161c19169055898080610d36565b92938c600181928786015181550195019301610d20565b81811115610c5b5797825f5260205f20601f830160051c9060208410610dda575b810199601f0160051c035f5b818110610dcd57505097610c5b565b5f8b820155600101610dbe565b5f9150610db2565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602160045260245ffd5b7fdf6ad79f000000000000000000000000000000000000000000000000000000005f523460045260245260445ffd5b7f1573aa6c000000000000000000000000000000000000000000000000000000005f5260045ffd5b847fccb32512000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b827f484a4115000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b50624c4b4083116108a8565b85600142018042116102f6576276a7004201918242116102f6577f403eff3e000000000000000000000000000000000000000000000000000000005f5260045260245260445260645ffd5b506276a70042018042116102f657861161089b565b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610406576004355f526005602052602067ffffffffffffffff60405f205416604051908152f35b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065773ffffffffffffffffffffffffffffffffffffffff610ff561185d565b165f526002602052602060405f2054604051908152f35b34610406575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261040657602060405167ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610406575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261040657602073ffffffffffffffffffffffffffffffffffffffff60015416604051908152f35b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610406576104706110f961185d565b73ffffffffffffffffffffffffffffffffffffffff81165f9081526002602052604081208054919055906123ae565b34610406575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610406576104706fffffffffffffffffffffffffffffffff5f547fffffffff00000000000000000000000000000000ffffffffffffffffffffffff81165f5560601c1673ffffffffffffffffffffffffffffffffffffffff600154166123ae565b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261040657606060e06040516111f2816118f1565b5f81525f60208201525f60408201525f838201525f60808201525f60a08201525f60c082015201526004355f52600360205260405f2060405190611235826118f1565b80549073ffffffffffffffffffffffffffffffffffffffff821683526020830164ffffffffff8360a01c16815260ff604085019362ffffff8160c81c16855260e01c169160608501926005811015610e0f57835260018101549260808601946fffffffffffffffffffffffffffffffff8516865260a087019460801c8552600373ffffffffffffffffffffffffffffffffffffffff6002850154169360c08901948552019360405180955f908054906112ed82611a70565b808552916001811690811561140657506001146113c2575b50509161131f64ffffffffff9262ffffff9594038861190e565b60e08a0196875273ffffffffffffffffffffffffffffffffffffffff6040519a60208c52511660208b0152511660408901525116606087015251906005821015610e0f576fffffffffffffffffffffffffffffffff6113be9481889773ffffffffffffffffffffffffffffffffffffffff9560808a0152511660a0880152511660c0860152511660e084015251610100808401526101208301906118ae565b0390f35b5f908152602081209092505b8183106113ea575050810160200161131f64ffffffffff611305565b6020919350806001915483858c010152019101909187926113ce565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff001660208087019190915292151560051b8501909201925061131f915064ffffffffff9050611305565b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065760043561148b816121b1565b805473ffffffffffffffffffffffffffffffffffffffff81168033036114f6575064ffffffffff9060a01c1691824210156114ca576104709250612225565b827f6b84b172000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b837f0b429a85000000000000000000000000000000000000000000000000000000005f5260045260245260445ffd5b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065760043563ffffffff811681036104065761156f6020916119fb565b604051908152f35b34610406575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261040657602073ffffffffffffffffffffffffffffffffffffffff60045416604051908152f35b346104065760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126104065760043567ffffffffffffffff811161040657611617903690600401611880565b73ffffffffffffffffffffffffffffffffffffffff6004541633036103da57611641368284611989565b6020815191012091825f52600560205267ffffffffffffffff60405f20541692831561059b578342106117615767ffffffffffffffff6116808561218f565b16421161172357825f92839283526005602052604083207fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000081541690558160405192839283378101838152039082305af16116d96119bf565b90156116e157005b61171f906040519182917fa2263fb90000000000000000000000000000000000000000000000000000000083526020600484015260248301906118ae565b0390fd5b67ffffffffffffffff6117358561218f565b7ffac8639c000000000000000000000000000000000000000000000000000000005f521660045260245ffd5b837ffc02ec4c000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b346104065760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610406576117c461185d565b90602435906bffffffffffffffffffffffff821692838303610406573033036106bd5773ffffffffffffffffffffffffffffffffffffffff1692831561069557837f19530708290df806edd68c4062a89d7d7bf09ec72e8184c2acd4e7bdc180b538947fffffffffffffffffffffffff000000000000000000000000000000000000000060409560a01b161760015582526020820152a1005b6004359073ffffffffffffffffffffffffffffffffffffffff8216820361040657565b9181601f840112156104065782359167ffffffffffffffff8311610406576020838186019501011161040657565b907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f602080948051918291828752018686015e5f8582860101520116010190565b610100810190811067ffffffffffffffff821117610de257604052565b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff821117610de257604052565b67ffffffffffffffff8111610de257601f017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe01660200190565b9291926119958261194f565b916119a3604051938461190e565b829481845281830111610406578281602093845f960137010152565b3d156119e9573d906119d08261194f565b916119de604051938461190e565b82523d5f602084013e565b606090565b919082018092116102f657565b63ffffffff60015460a01c911662015f9001908162015f90116102f6578181029181830414901517156102f657611a439064e8d4a51000620fffff5f54600c1c161b906119ee565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffff172b5af00081019081116102f65790565b90600182811c92168015611ab7575b6020831014611a8a57565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602260045260245ffd5b91607f1691611a7f565b63ffffffff1680156102f6577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0190565b906fffffffffffffffffffffffffffffffff809116911601906fffffffffffffffffffffffffffffffff82116102f657565b90611b2e826121b1565b805464ffffffffff8160a01c168042106121645762278d0081018091116102f65780421015612139575060e01c60ff166005811015610e0f5781547fffffff00ffffffffffffffffffffffffffffffffffffffffffffffffffffffff167c0300000000000000000000000000000000000000000000000000000000178255600214611f03575f547fffffffffffffffffffffffffffffffffffffffffffffffffffffffff0000000063ffffffff611be6818416611ac1565b169116175f5562ffffff815460c81c1690600381016040519060208201907e52b73200000000000000000000000000000000000000000000000000000000825286602484015260406044840152825f825492611c4184611a70565b938460648501526001811690815f14611ec35750600114611e81575b50611c8f9250037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810184528361190e565b82549160018401946fffffffffffffffffffffffffffffffff8654169162ffffff8560c81c165a614e20811115611e7a577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffb1e081019081116102f657603f810290808204603f14901517156102f65760061c5b818110611e4c575050915f94929173ffffffffffffffffffffffffffffffffffffffff86959351941690f19182946040519084151582527fae48cb769c7001424d4e744b6b1a72c38f9527bc1e8fe3a11705f06a4b51521c60203393a35460801c9115611d9d57505f808080843382f1611d796119bf565b5015611d825750565b335f526002602052611d9960405f209182546119ee565b9055565b7c02000000000000000000000000000000000000000000000000000000007fffffff00ffffffffffffffffffffffffffffffffffffffffffffffffffffffff8254161790557fffffffff00000000000000000000000000000000ffffffffffffffffffffffff7bffffffffffffffffffffffffffffffff000000000000000000000000611e415f54936fffffffffffffffffffffffffffffffff8560601c16611af2565b60601b169116175f55565b7fe8beecb0000000000000000000000000000000000000000000000000000000005f5260045260245260445ffd5b505f611d01565b90505f9291925260205f20905f915b818310611ea9575050906084611c8f928201015f611c5d565b805460848488010152859350602090920191600101611e90565b60849350611c8f9592507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0091501682840152151560051b8201015f611c5d565b5f929192506003810160405160208101917e52b73200000000000000000000000000000000000000000000000000000000835284602483015260406044830152815f825492611f5184611a70565b938460648501526001811690815f146120f957506001146120b7575b50611f9f9250037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810183528261190e565b6fffffffffffffffffffffffffffffffff60018454940154169062ffffff8460c81c165a614e208111156120b0577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffb1e081019081116102f657603f810290808204603f14901517156102f65760061c5b818110611e4c575050915f939173ffffffffffffffffffffffffffffffffffffffff85945193167ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff115612085577f343ab72425a64c5506e3fa426c8728097c7484dbef7c64181c051a0c82ca8a2d5f80a2600190565b7f7f471312000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b505f61200e565b90505f9291925260205f20905f915b8183106120df575050906084611f9f928201015f611f6d565b8054608484870101528493506020909201916001016120c6565b60849350611f9f9592507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0091501682840152151560051b8201015f611f6d565b7f6b84b172000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b7fa843dc86000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b67ffffffffffffffff62093a809116019067ffffffffffffffff82116102f657565b90815f52600360205260405f209160ff835460e01c169060058210908115610e0f5760018314158061221a575b6121e757505050565b7fdac1683d000000000000000000000000000000000000000000000000000000005f5260045215610e0f5760245260445ffd5b5060028314156121de565b9060ff815460e01c166005811015610e0f5781547fffffff00ffffffffffffffffffffffffffffffffffffffffffffffffffffffff167c040000000000000000000000000000000000000000000000000000000017825560021490811561236d5773ffffffffffffffffffffffffffffffffffffffff60026fffffffffffffffffffffffffffffffff600184015416925b0154165f5260026020526122e16fffffffffffffffffffffffffffffffff60405f20921682546119ee565b90551561230e577fa28a8019096e7d942dd9a215b60d6a4cad9ba4e1980876827629f98cf272ce455f80a2565b5f547fffffffffffffffffffffffffffffffffffffffffffffffffffffffff0000000063ffffffff612341818416611ac1565b169116175f557f120c57ac6b568d541317c0a558fbf02f9d6bfe8240f51f970687eeb76f7d76f55f80a2565b73ffffffffffffffffffffffffffffffffffffffff60026123a860018401546fffffffffffffffffffffffffffffffff8160801c9116611af2565b926122b6565b90801561243b575f8080809373ffffffffffffffffffffffffffffffffffffffff861695867f7084f5476618d8e60b11ef0d7d3f06914655adb8793e28ff7f018d4c76d505d56020604051858152a25af16124076119bf565b50156124105750565b7f53085c6d000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b73ffffffffffffffffffffffffffffffffffffffff827f769fc1e7000000000000000000000000000000000000000000000000000000005f521660045260245ffd",
}

// AlarmContract is an auto generated Go binding around an Ethereum contract.
type AlarmContract struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *AlarmContract) GetABI() abi.ABI {
	return c.abi
}

// NewAlarmContract creates a new instance of AlarmContract.
func NewAlarmContract() *AlarmContract {
	parsed, err := AlarmContractMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &AlarmContract{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *AlarmContract) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address governor_, uint64 delay_, address treasury_, uint96 feeRate_) returns()
func (alarmContract *AlarmContract) PackConstructor(governor_ common.Address, delay_ uint64, treasury_ common.Address, feeRate_ *big.Int) []byte {
	enc, err := alarmContract.abi.Pack("", governor_, delay_, treasury_, feeRate_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackAlarmOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1e0d3a67.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function alarmOf(bytes32 alarm) view returns((address,uint40,uint24,uint8,uint128,uint128,address,bytes))
func (alarmContract *AlarmContract) PackAlarmOf(alarm [32]byte) []byte {
	enc, err := alarmContract.abi.Pack("alarmOf", alarm)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAlarmOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1e0d3a67.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function alarmOf(bytes32 alarm) view returns((address,uint40,uint24,uint8,uint128,uint128,address,bytes))
func (alarmContract *AlarmContract) TryPackAlarmOf(alarm [32]byte) ([]byte, error) {
	return alarmContract.abi.Pack("alarmOf", alarm)
}

// UnpackAlarmOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x1e0d3a67.
//
// Solidity: function alarmOf(bytes32 alarm) view returns((address,uint40,uint24,uint8,uint128,uint128,address,bytes))
func (alarmContract *AlarmContract) UnpackAlarmOf(data []byte) (Alarm, error) {
	out, err := alarmContract.abi.Unpack("alarmOf", data)
	if err != nil {
		return *new(Alarm), err
	}
	out0 := *abi.ConvertType(out[0], new(Alarm)).(*Alarm)
	return out0, nil
}

// PackBook is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7fcb1328.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function book(uint64 dueAt, uint32 callbackGas, uint256 coins, bytes data, address refundTo) payable returns(bytes32 alarm)
func (alarmContract *AlarmContract) PackBook(dueAt uint64, callbackGas uint32, coins *big.Int, data []byte, refundTo common.Address) []byte {
	enc, err := alarmContract.abi.Pack("book", dueAt, callbackGas, coins, data, refundTo)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBook is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7fcb1328.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function book(uint64 dueAt, uint32 callbackGas, uint256 coins, bytes data, address refundTo) payable returns(bytes32 alarm)
func (alarmContract *AlarmContract) TryPackBook(dueAt uint64, callbackGas uint32, coins *big.Int, data []byte, refundTo common.Address) ([]byte, error) {
	return alarmContract.abi.Pack("book", dueAt, callbackGas, coins, data, refundTo)
}

// UnpackBook is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x7fcb1328.
//
// Solidity: function book(uint64 dueAt, uint32 callbackGas, uint256 coins, bytes data, address refundTo) payable returns(bytes32 alarm)
func (alarmContract *AlarmContract) UnpackBook(data []byte) ([32]byte, error) {
	out, err := alarmContract.abi.Unpack("book", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackCancel is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc4d252f5.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function cancel(bytes32 change) returns()
func (alarmContract *AlarmContract) PackCancel(change [32]byte) []byte {
	enc, err := alarmContract.abi.Pack("cancel", change)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackCancel is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc4d252f5.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function cancel(bytes32 change) returns()
func (alarmContract *AlarmContract) TryPackCancel(change [32]byte) ([]byte, error) {
	return alarmContract.abi.Pack("cancel", change)
}

// PackCancelAlarm is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1a217daa.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function cancelAlarm(bytes32 alarm) returns()
func (alarmContract *AlarmContract) PackCancelAlarm(alarm [32]byte) []byte {
	enc, err := alarmContract.abi.Pack("cancelAlarm", alarm)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackCancelAlarm is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1a217daa.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function cancelAlarm(bytes32 alarm) returns()
func (alarmContract *AlarmContract) TryPackCancelAlarm(alarm [32]byte) ([]byte, error) {
	return alarmContract.abi.Pack("cancelAlarm", alarm)
}

// PackCreditOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x75807250.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function creditOf(address account) view returns(uint256 amount)
func (alarmContract *AlarmContract) PackCreditOf(account common.Address) []byte {
	enc, err := alarmContract.abi.Pack("creditOf", account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackCreditOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x75807250.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function creditOf(address account) view returns(uint256 amount)
func (alarmContract *AlarmContract) TryPackCreditOf(account common.Address) ([]byte, error) {
	return alarmContract.abi.Pack("creditOf", account)
}

// UnpackCreditOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x75807250.
//
// Solidity: function creditOf(address account) view returns(uint256 amount)
func (alarmContract *AlarmContract) UnpackCreditOf(data []byte) (*big.Int, error) {
	out, err := alarmContract.abi.Unpack("creditOf", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackDelay is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6a42b8f8.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function delay() view returns(uint64)
func (alarmContract *AlarmContract) PackDelay() []byte {
	enc, err := alarmContract.abi.Pack("delay")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDelay is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6a42b8f8.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function delay() view returns(uint64)
func (alarmContract *AlarmContract) TryPackDelay() ([]byte, error) {
	return alarmContract.abi.Pack("delay")
}

// UnpackDelay is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x6a42b8f8.
//
// Solidity: function delay() view returns(uint64)
func (alarmContract *AlarmContract) UnpackDelay(data []byte) (uint64, error) {
	out, err := alarmContract.abi.Unpack("delay", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackExecutableAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7f47e83a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function executableAt(bytes32 change) view returns(uint64)
func (alarmContract *AlarmContract) PackExecutableAt(change [32]byte) []byte {
	enc, err := alarmContract.abi.Pack("executableAt", change)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackExecutableAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7f47e83a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function executableAt(bytes32 change) view returns(uint64)
func (alarmContract *AlarmContract) TryPackExecutableAt(change [32]byte) ([]byte, error) {
	return alarmContract.abi.Pack("executableAt", change)
}

// UnpackExecutableAt is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x7f47e83a.
//
// Solidity: function executableAt(bytes32 change) view returns(uint64)
func (alarmContract *AlarmContract) UnpackExecutableAt(data []byte) (uint64, error) {
	out, err := alarmContract.abi.Unpack("executableAt", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackExecute is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x09c5eabe.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function execute(bytes action) returns()
func (alarmContract *AlarmContract) PackExecute(action []byte) []byte {
	enc, err := alarmContract.abi.Pack("execute", action)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackExecute is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x09c5eabe.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function execute(bytes action) returns()
func (alarmContract *AlarmContract) TryPackExecute(action []byte) ([]byte, error) {
	return alarmContract.abi.Pack("execute", action)
}

// PackExpire is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc6441798.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function expire(bytes32 alarm) returns()
func (alarmContract *AlarmContract) PackExpire(alarm [32]byte) []byte {
	enc, err := alarmContract.abi.Pack("expire", alarm)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackExpire is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc6441798.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function expire(bytes32 alarm) returns()
func (alarmContract *AlarmContract) TryPackExpire(alarm [32]byte) ([]byte, error) {
	return alarmContract.abi.Pack("expire", alarm)
}

// PackFeeOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x19f7b541.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function feeOf(uint32 callbackGas) view returns(uint256)
func (alarmContract *AlarmContract) PackFeeOf(callbackGas uint32) []byte {
	enc, err := alarmContract.abi.Pack("feeOf", callbackGas)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackFeeOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x19f7b541.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function feeOf(uint32 callbackGas) view returns(uint256)
func (alarmContract *AlarmContract) TryPackFeeOf(callbackGas uint32) ([]byte, error) {
	return alarmContract.abi.Pack("feeOf", callbackGas)
}

// UnpackFeeOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x19f7b541.
//
// Solidity: function feeOf(uint32 callbackGas) view returns(uint256)
func (alarmContract *AlarmContract) UnpackFeeOf(data []byte) (*big.Int, error) {
	out, err := alarmContract.abi.Unpack("feeOf", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackFeeRate is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x978bbdb9.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function feeRate() view returns(uint96)
func (alarmContract *AlarmContract) PackFeeRate() []byte {
	enc, err := alarmContract.abi.Pack("feeRate")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackFeeRate is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x978bbdb9.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function feeRate() view returns(uint96)
func (alarmContract *AlarmContract) TryPackFeeRate() ([]byte, error) {
	return alarmContract.abi.Pack("feeRate")
}

// UnpackFeeRate is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x978bbdb9.
//
// Solidity: function feeRate() view returns(uint96)
func (alarmContract *AlarmContract) UnpackFeeRate(data []byte) (*big.Int, error) {
	out, err := alarmContract.abi.Unpack("feeRate", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackFees is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x9af1d35a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function fees() view returns(uint128)
func (alarmContract *AlarmContract) PackFees() []byte {
	enc, err := alarmContract.abi.Pack("fees")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackFees is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x9af1d35a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function fees() view returns(uint128)
func (alarmContract *AlarmContract) TryPackFees() ([]byte, error) {
	return alarmContract.abi.Pack("fees")
}

// UnpackFees is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x9af1d35a.
//
// Solidity: function fees() view returns(uint128)
func (alarmContract *AlarmContract) UnpackFees(data []byte) (*big.Int, error) {
	out, err := alarmContract.abi.Unpack("fees", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0c340a24.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function governor() view returns(address)
func (alarmContract *AlarmContract) PackGovernor() []byte {
	enc, err := alarmContract.abi.Pack("governor")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0c340a24.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function governor() view returns(address)
func (alarmContract *AlarmContract) TryPackGovernor() ([]byte, error) {
	return alarmContract.abi.Pack("governor")
}

// UnpackGovernor is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x0c340a24.
//
// Solidity: function governor() view returns(address)
func (alarmContract *AlarmContract) UnpackGovernor(data []byte) (common.Address, error) {
	out, err := alarmContract.abi.Unpack("governor", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackRing is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x82728dcc.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function ring(bytes32 alarm) returns(bool succeeded)
func (alarmContract *AlarmContract) PackRing(alarm [32]byte) []byte {
	enc, err := alarmContract.abi.Pack("ring", alarm)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRing is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x82728dcc.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function ring(bytes32 alarm) returns(bool succeeded)
func (alarmContract *AlarmContract) TryPackRing(alarm [32]byte) ([]byte, error) {
	return alarmContract.abi.Pack("ring", alarm)
}

// UnpackRing is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x82728dcc.
//
// Solidity: function ring(bytes32 alarm) returns(bool succeeded)
func (alarmContract *AlarmContract) UnpackRing(data []byte) (bool, error) {
	out, err := alarmContract.abi.Unpack("ring", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackSchedule is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb26e34d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function schedule(bytes action) returns(bytes32 change)
func (alarmContract *AlarmContract) PackSchedule(action []byte) []byte {
	enc, err := alarmContract.abi.Pack("schedule", action)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSchedule is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb26e34d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function schedule(bytes action) returns(bytes32 change)
func (alarmContract *AlarmContract) TryPackSchedule(action []byte) ([]byte, error) {
	return alarmContract.abi.Pack("schedule", action)
}

// UnpackSchedule is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdb26e34d.
//
// Solidity: function schedule(bytes action) returns(bytes32 change)
func (alarmContract *AlarmContract) UnpackSchedule(data []byte) ([32]byte, error) {
	out, err := alarmContract.abi.Unpack("schedule", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackSetFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0948de59.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function setFee(address treasury_, uint96 feeRate_) returns()
func (alarmContract *AlarmContract) PackSetFee(treasury common.Address, feeRate *big.Int) []byte {
	enc, err := alarmContract.abi.Pack("setFee", treasury, feeRate)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSetFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0948de59.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function setFee(address treasury_, uint96 feeRate_) returns()
func (alarmContract *AlarmContract) TryPackSetFee(treasury common.Address, feeRate *big.Int) ([]byte, error) {
	return alarmContract.abi.Pack("setFee", treasury, feeRate)
}

// PackSetGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc42cf535.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function setGovernor(address governor_) returns()
func (alarmContract *AlarmContract) PackSetGovernor(governor common.Address) []byte {
	enc, err := alarmContract.abi.Pack("setGovernor", governor)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSetGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc42cf535.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function setGovernor(address governor_) returns()
func (alarmContract *AlarmContract) TryPackSetGovernor(governor common.Address) ([]byte, error) {
	return alarmContract.abi.Pack("setGovernor", governor)
}

// PackTreasury is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x61d027b3.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function treasury() view returns(address)
func (alarmContract *AlarmContract) PackTreasury() []byte {
	enc, err := alarmContract.abi.Pack("treasury")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackTreasury is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x61d027b3.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function treasury() view returns(address)
func (alarmContract *AlarmContract) TryPackTreasury() ([]byte, error) {
	return alarmContract.abi.Pack("treasury")
}

// UnpackTreasury is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x61d027b3.
//
// Solidity: function treasury() view returns(address)
func (alarmContract *AlarmContract) UnpackTreasury(data []byte) (common.Address, error) {
	out, err := alarmContract.abi.Unpack("treasury", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackWaiting is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb405c549.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function waiting() view returns(uint32)
func (alarmContract *AlarmContract) PackWaiting() []byte {
	enc, err := alarmContract.abi.Pack("waiting")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWaiting is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb405c549.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function waiting() view returns(uint32)
func (alarmContract *AlarmContract) TryPackWaiting() ([]byte, error) {
	return alarmContract.abi.Pack("waiting")
}

// UnpackWaiting is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xb405c549.
//
// Solidity: function waiting() view returns(uint32)
func (alarmContract *AlarmContract) UnpackWaiting(data []byte) (uint32, error) {
	out, err := alarmContract.abi.Unpack("waiting", data)
	if err != nil {
		return *new(uint32), err
	}
	out0 := *abi.ConvertType(out[0], new(uint32)).(*uint32)
	return out0, nil
}

// PackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x51cff8d9.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function withdraw(address account) returns()
func (alarmContract *AlarmContract) PackWithdraw(account common.Address) []byte {
	enc, err := alarmContract.abi.Pack("withdraw", account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x51cff8d9.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function withdraw(address account) returns()
func (alarmContract *AlarmContract) TryPackWithdraw(account common.Address) ([]byte, error) {
	return alarmContract.abi.Pack("withdraw", account)
}

// PackWithdrawFees is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x476343ee.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function withdrawFees() returns()
func (alarmContract *AlarmContract) PackWithdrawFees() []byte {
	enc, err := alarmContract.abi.Pack("withdrawFees")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWithdrawFees is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x476343ee.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function withdrawFees() returns()
func (alarmContract *AlarmContract) TryPackWithdrawFees() ([]byte, error) {
	return alarmContract.abi.Pack("withdrawFees")
}

// AlarmContractAlarmAbandoned represents a AlarmAbandoned event raised by the AlarmContract contract.
type AlarmContractAlarmAbandoned struct {
	Alarm [32]byte
	Raw   *types.Log // Blockchain specific contextual infos
}

const AlarmContractAlarmAbandonedEventName = "AlarmAbandoned"

// ContractEventName returns the user-defined event name.
func (AlarmContractAlarmAbandoned) ContractEventName() string {
	return AlarmContractAlarmAbandonedEventName
}

// UnpackAlarmAbandonedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AlarmAbandoned(bytes32 indexed alarm)
func (alarmContract *AlarmContract) UnpackAlarmAbandonedEvent(log *types.Log) (*AlarmContractAlarmAbandoned, error) {
	event := "AlarmAbandoned"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractAlarmAbandoned)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// AlarmContractAlarmBooked represents a AlarmBooked event raised by the AlarmContract contract.
type AlarmContractAlarmBooked struct {
	Alarm       [32]byte
	App         common.Address
	DueAt       uint64
	CallbackGas uint32
	Coins       *big.Int
	Fee         *big.Int
	Raw         *types.Log // Blockchain specific contextual infos
}

const AlarmContractAlarmBookedEventName = "AlarmBooked"

// ContractEventName returns the user-defined event name.
func (AlarmContractAlarmBooked) ContractEventName() string {
	return AlarmContractAlarmBookedEventName
}

// UnpackAlarmBookedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AlarmBooked(bytes32 indexed alarm, address indexed app, uint64 dueAt, uint32 callbackGas, uint256 coins, uint256 fee)
func (alarmContract *AlarmContract) UnpackAlarmBookedEvent(log *types.Log) (*AlarmContractAlarmBooked, error) {
	event := "AlarmBooked"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractAlarmBooked)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// AlarmContractAlarmEnded represents a AlarmEnded event raised by the AlarmContract contract.
type AlarmContractAlarmEnded struct {
	Alarm [32]byte
	Raw   *types.Log // Blockchain specific contextual infos
}

const AlarmContractAlarmEndedEventName = "AlarmEnded"

// ContractEventName returns the user-defined event name.
func (AlarmContractAlarmEnded) ContractEventName() string {
	return AlarmContractAlarmEndedEventName
}

// UnpackAlarmEndedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AlarmEnded(bytes32 indexed alarm)
func (alarmContract *AlarmContract) UnpackAlarmEndedEvent(log *types.Log) (*AlarmContractAlarmEnded, error) {
	event := "AlarmEnded"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractAlarmEnded)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// AlarmContractAlarmFeeChanged represents a AlarmFeeChanged event raised by the AlarmContract contract.
type AlarmContractAlarmFeeChanged struct {
	Treasury common.Address
	FeeRate  *big.Int
	Raw      *types.Log // Blockchain specific contextual infos
}

const AlarmContractAlarmFeeChangedEventName = "AlarmFeeChanged"

// ContractEventName returns the user-defined event name.
func (AlarmContractAlarmFeeChanged) ContractEventName() string {
	return AlarmContractAlarmFeeChangedEventName
}

// UnpackAlarmFeeChangedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AlarmFeeChanged(address treasury, uint96 feeRate)
func (alarmContract *AlarmContract) UnpackAlarmFeeChangedEvent(log *types.Log) (*AlarmContractAlarmFeeChanged, error) {
	event := "AlarmFeeChanged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractAlarmFeeChanged)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// AlarmContractAlarmRepeated represents a AlarmRepeated event raised by the AlarmContract contract.
type AlarmContractAlarmRepeated struct {
	Alarm [32]byte
	Raw   *types.Log // Blockchain specific contextual infos
}

const AlarmContractAlarmRepeatedEventName = "AlarmRepeated"

// ContractEventName returns the user-defined event name.
func (AlarmContractAlarmRepeated) ContractEventName() string {
	return AlarmContractAlarmRepeatedEventName
}

// UnpackAlarmRepeatedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AlarmRepeated(bytes32 indexed alarm)
func (alarmContract *AlarmContract) UnpackAlarmRepeatedEvent(log *types.Log) (*AlarmContractAlarmRepeated, error) {
	event := "AlarmRepeated"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractAlarmRepeated)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// AlarmContractAlarmRung represents a AlarmRung event raised by the AlarmContract contract.
type AlarmContractAlarmRung struct {
	Alarm             [32]byte
	Caller            common.Address
	CallbackSucceeded bool
	Raw               *types.Log // Blockchain specific contextual infos
}

const AlarmContractAlarmRungEventName = "AlarmRung"

// ContractEventName returns the user-defined event name.
func (AlarmContractAlarmRung) ContractEventName() string {
	return AlarmContractAlarmRungEventName
}

// UnpackAlarmRungEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AlarmRung(bytes32 indexed alarm, address indexed caller, bool callbackSucceeded)
func (alarmContract *AlarmContract) UnpackAlarmRungEvent(log *types.Log) (*AlarmContractAlarmRung, error) {
	event := "AlarmRung"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractAlarmRung)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// AlarmContractChangeCancelled represents a ChangeCancelled event raised by the AlarmContract contract.
type AlarmContractChangeCancelled struct {
	Change [32]byte
	Raw    *types.Log // Blockchain specific contextual infos
}

const AlarmContractChangeCancelledEventName = "ChangeCancelled"

// ContractEventName returns the user-defined event name.
func (AlarmContractChangeCancelled) ContractEventName() string {
	return AlarmContractChangeCancelledEventName
}

// UnpackChangeCancelledEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event ChangeCancelled(bytes32 indexed change)
func (alarmContract *AlarmContract) UnpackChangeCancelledEvent(log *types.Log) (*AlarmContractChangeCancelled, error) {
	event := "ChangeCancelled"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractChangeCancelled)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// AlarmContractChangeScheduled represents a ChangeScheduled event raised by the AlarmContract contract.
type AlarmContractChangeScheduled struct {
	Change       [32]byte
	Action       []byte
	ExecutableAt uint64
	Raw          *types.Log // Blockchain specific contextual infos
}

const AlarmContractChangeScheduledEventName = "ChangeScheduled"

// ContractEventName returns the user-defined event name.
func (AlarmContractChangeScheduled) ContractEventName() string {
	return AlarmContractChangeScheduledEventName
}

// UnpackChangeScheduledEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event ChangeScheduled(bytes32 indexed change, bytes action, uint64 executableAt)
func (alarmContract *AlarmContract) UnpackChangeScheduledEvent(log *types.Log) (*AlarmContractChangeScheduled, error) {
	event := "ChangeScheduled"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractChangeScheduled)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// AlarmContractGovernorChanged represents a GovernorChanged event raised by the AlarmContract contract.
type AlarmContractGovernorChanged struct {
	Governor common.Address
	Raw      *types.Log // Blockchain specific contextual infos
}

const AlarmContractGovernorChangedEventName = "GovernorChanged"

// ContractEventName returns the user-defined event name.
func (AlarmContractGovernorChanged) ContractEventName() string {
	return AlarmContractGovernorChangedEventName
}

// UnpackGovernorChangedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event GovernorChanged(address governor)
func (alarmContract *AlarmContract) UnpackGovernorChangedEvent(log *types.Log) (*AlarmContractGovernorChanged, error) {
	event := "GovernorChanged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractGovernorChanged)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// AlarmContractWithdrawn represents a Withdrawn event raised by the AlarmContract contract.
type AlarmContractWithdrawn struct {
	Account common.Address
	Amount  *big.Int
	Raw     *types.Log // Blockchain specific contextual infos
}

const AlarmContractWithdrawnEventName = "Withdrawn"

// ContractEventName returns the user-defined event name.
func (AlarmContractWithdrawn) ContractEventName() string {
	return AlarmContractWithdrawnEventName
}

// UnpackWithdrawnEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Withdrawn(address indexed account, uint256 amount)
func (alarmContract *AlarmContract) UnpackWithdrawnEvent(log *types.Log) (*AlarmContractWithdrawn, error) {
	event := "Withdrawn"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != alarmContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(AlarmContractWithdrawn)
	if len(log.Data) > 0 {
		if err := alarmContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range alarmContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (alarmContract *AlarmContract) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayAddressMissing"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayAddressMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayAlarmCallbackFailed"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayAlarmCallbackFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayAlarmDataTooLong"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayAlarmDataTooLongError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayAlarmNotPending"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayAlarmNotPendingError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayAlarmOfAnotherApp"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayAlarmOfAnotherAppError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayAlarmTimeInvalid"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayAlarmTimeInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayAlarmTooEarly"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayAlarmTooEarlyError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayAlarmTooLate"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayAlarmTooLateError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayCallbackGasInvalid"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayCallbackGasInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayCallbackGasMissing"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayCallbackGasMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayChangeFailed"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayChangeFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayChangeInvalid"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayChangeInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayChangeTooEarly"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayChangeTooEarlyError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayChangeTooLate"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayChangeTooLateError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayChangeUnknown"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayChangeUnknownError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayNotGovernor"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayNotGovernorError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayNothingToWithdraw"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayNothingToWithdrawError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayOnlyScheduled"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayOnlyScheduledError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayRefundAddressMissing"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayRefundAddressMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayTransferFailed"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayTransferFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], alarmContract.abi.Errors["GatewayUnderpriced"].ID.Bytes()[:4]) {
		return alarmContract.UnpackGatewayUnderpricedError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// AlarmContractGatewayAddressMissing represents a GatewayAddressMissing error raised by the AlarmContract contract.
type AlarmContractGatewayAddressMissing struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAddressMissing()
func AlarmContractGatewayAddressMissingErrorID() common.Hash {
	return common.HexToHash("0x49acd009b5d19c7d0916c17c59d0ca2de88c084552b537ce968467d8215b09d1")
}

// UnpackGatewayAddressMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAddressMissing()
func (alarmContract *AlarmContract) UnpackGatewayAddressMissingError(raw []byte) (*AlarmContractGatewayAddressMissing, error) {
	out := new(AlarmContractGatewayAddressMissing)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayAddressMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayAlarmCallbackFailed represents a GatewayAlarmCallbackFailed error raised by the AlarmContract contract.
type AlarmContractGatewayAlarmCallbackFailed struct {
	Alarm [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAlarmCallbackFailed(bytes32 alarm)
func AlarmContractGatewayAlarmCallbackFailedErrorID() common.Hash {
	return common.HexToHash("0x7f471312a071b1ec3e0af7b4aab49967316f86e183708d877bbc57721a0baa8c")
}

// UnpackGatewayAlarmCallbackFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAlarmCallbackFailed(bytes32 alarm)
func (alarmContract *AlarmContract) UnpackGatewayAlarmCallbackFailedError(raw []byte) (*AlarmContractGatewayAlarmCallbackFailed, error) {
	out := new(AlarmContractGatewayAlarmCallbackFailed)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayAlarmCallbackFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayAlarmDataTooLong represents a GatewayAlarmDataTooLong error raised by the AlarmContract contract.
type AlarmContractGatewayAlarmDataTooLong struct {
	Length *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAlarmDataTooLong(uint256 length)
func AlarmContractGatewayAlarmDataTooLongErrorID() common.Hash {
	return common.HexToHash("0xccb32512d22dcc19dd61e46b80d3cf26cfbd1287c55e04b668841b1a0d0e5903")
}

// UnpackGatewayAlarmDataTooLongError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAlarmDataTooLong(uint256 length)
func (alarmContract *AlarmContract) UnpackGatewayAlarmDataTooLongError(raw []byte) (*AlarmContractGatewayAlarmDataTooLong, error) {
	out := new(AlarmContractGatewayAlarmDataTooLong)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayAlarmDataTooLong", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayAlarmNotPending represents a GatewayAlarmNotPending error raised by the AlarmContract contract.
type AlarmContractGatewayAlarmNotPending struct {
	Alarm [32]byte
	State uint8
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAlarmNotPending(bytes32 alarm, uint8 state)
func AlarmContractGatewayAlarmNotPendingErrorID() common.Hash {
	return common.HexToHash("0xdac1683d17eac7c66ec77ff494cbb3339b01fdf18d5da46247e24e5417f895c0")
}

// UnpackGatewayAlarmNotPendingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAlarmNotPending(bytes32 alarm, uint8 state)
func (alarmContract *AlarmContract) UnpackGatewayAlarmNotPendingError(raw []byte) (*AlarmContractGatewayAlarmNotPending, error) {
	out := new(AlarmContractGatewayAlarmNotPending)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayAlarmNotPending", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayAlarmOfAnotherApp represents a GatewayAlarmOfAnotherApp error raised by the AlarmContract contract.
type AlarmContractGatewayAlarmOfAnotherApp struct {
	Alarm [32]byte
	App   common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAlarmOfAnotherApp(bytes32 alarm, address app)
func AlarmContractGatewayAlarmOfAnotherAppErrorID() common.Hash {
	return common.HexToHash("0x0b429a856ff364df83b681ba338c4af84f4516c7b288d661d41d8d7b3ac5f42f")
}

// UnpackGatewayAlarmOfAnotherAppError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAlarmOfAnotherApp(bytes32 alarm, address app)
func (alarmContract *AlarmContract) UnpackGatewayAlarmOfAnotherAppError(raw []byte) (*AlarmContractGatewayAlarmOfAnotherApp, error) {
	out := new(AlarmContractGatewayAlarmOfAnotherApp)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayAlarmOfAnotherApp", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayAlarmTimeInvalid represents a GatewayAlarmTimeInvalid error raised by the AlarmContract contract.
type AlarmContractGatewayAlarmTimeInvalid struct {
	DueAt    *big.Int
	Earliest *big.Int
	Latest   *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAlarmTimeInvalid(uint256 dueAt, uint256 earliest, uint256 latest)
func AlarmContractGatewayAlarmTimeInvalidErrorID() common.Hash {
	return common.HexToHash("0x403eff3e9c931d3b953c5f54d00e5396b1fae01dbb97be579b71e9d9d8fd2673")
}

// UnpackGatewayAlarmTimeInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAlarmTimeInvalid(uint256 dueAt, uint256 earliest, uint256 latest)
func (alarmContract *AlarmContract) UnpackGatewayAlarmTimeInvalidError(raw []byte) (*AlarmContractGatewayAlarmTimeInvalid, error) {
	out := new(AlarmContractGatewayAlarmTimeInvalid)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayAlarmTimeInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayAlarmTooEarly represents a GatewayAlarmTooEarly error raised by the AlarmContract contract.
type AlarmContractGatewayAlarmTooEarly struct {
	PossibleAt *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAlarmTooEarly(uint256 possibleAt)
func AlarmContractGatewayAlarmTooEarlyErrorID() common.Hash {
	return common.HexToHash("0xa843dc862fa86612a9fdd1a3151257586164afcda6cd12d2cbc7ca1e28344641")
}

// UnpackGatewayAlarmTooEarlyError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAlarmTooEarly(uint256 possibleAt)
func (alarmContract *AlarmContract) UnpackGatewayAlarmTooEarlyError(raw []byte) (*AlarmContractGatewayAlarmTooEarly, error) {
	out := new(AlarmContractGatewayAlarmTooEarly)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayAlarmTooEarly", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayAlarmTooLate represents a GatewayAlarmTooLate error raised by the AlarmContract contract.
type AlarmContractGatewayAlarmTooLate struct {
	PossibleBefore *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAlarmTooLate(uint256 possibleBefore)
func AlarmContractGatewayAlarmTooLateErrorID() common.Hash {
	return common.HexToHash("0x6b84b172c23c4bec180e539054fc8d3dcf9b1c7f6aa1b0afce0abd707c7022c4")
}

// UnpackGatewayAlarmTooLateError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAlarmTooLate(uint256 possibleBefore)
func (alarmContract *AlarmContract) UnpackGatewayAlarmTooLateError(raw []byte) (*AlarmContractGatewayAlarmTooLate, error) {
	out := new(AlarmContractGatewayAlarmTooLate)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayAlarmTooLate", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayCallbackGasInvalid represents a GatewayCallbackGasInvalid error raised by the AlarmContract contract.
type AlarmContractGatewayCallbackGasInvalid struct {
	Limit *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayCallbackGasInvalid(uint256 limit)
func AlarmContractGatewayCallbackGasInvalidErrorID() common.Hash {
	return common.HexToHash("0x484a411583648bd0aa4e49ac3dbaf5eca31e7d5034375fcef507175b730a9727")
}

// UnpackGatewayCallbackGasInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayCallbackGasInvalid(uint256 limit)
func (alarmContract *AlarmContract) UnpackGatewayCallbackGasInvalidError(raw []byte) (*AlarmContractGatewayCallbackGasInvalid, error) {
	out := new(AlarmContractGatewayCallbackGasInvalid)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayCallbackGasInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayCallbackGasMissing represents a GatewayCallbackGasMissing error raised by the AlarmContract contract.
type AlarmContractGatewayCallbackGasMissing struct {
	Available *big.Int
	Needed    *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayCallbackGasMissing(uint256 available, uint256 needed)
func AlarmContractGatewayCallbackGasMissingErrorID() common.Hash {
	return common.HexToHash("0xe8beecb05ff86cf610455351735f6b7b54b47754a7ef4483da5cda12159858a5")
}

// UnpackGatewayCallbackGasMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayCallbackGasMissing(uint256 available, uint256 needed)
func (alarmContract *AlarmContract) UnpackGatewayCallbackGasMissingError(raw []byte) (*AlarmContractGatewayCallbackGasMissing, error) {
	out := new(AlarmContractGatewayCallbackGasMissing)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayCallbackGasMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayChangeFailed represents a GatewayChangeFailed error raised by the AlarmContract contract.
type AlarmContractGatewayChangeFailed struct {
	Reason []byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeFailed(bytes reason)
func AlarmContractGatewayChangeFailedErrorID() common.Hash {
	return common.HexToHash("0xa2263fb9ae0bb160b7db5bbdda527b90932f8dee84ec3644bfe756199706e2ba")
}

// UnpackGatewayChangeFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeFailed(bytes reason)
func (alarmContract *AlarmContract) UnpackGatewayChangeFailedError(raw []byte) (*AlarmContractGatewayChangeFailed, error) {
	out := new(AlarmContractGatewayChangeFailed)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayChangeFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayChangeInvalid represents a GatewayChangeInvalid error raised by the AlarmContract contract.
type AlarmContractGatewayChangeInvalid struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeInvalid()
func AlarmContractGatewayChangeInvalidErrorID() common.Hash {
	return common.HexToHash("0x2222219995597fbf7d70c7390c84928c408d943227c88e99c987c7f8e0bb0d49")
}

// UnpackGatewayChangeInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeInvalid()
func (alarmContract *AlarmContract) UnpackGatewayChangeInvalidError(raw []byte) (*AlarmContractGatewayChangeInvalid, error) {
	out := new(AlarmContractGatewayChangeInvalid)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayChangeInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayChangeTooEarly represents a GatewayChangeTooEarly error raised by the AlarmContract contract.
type AlarmContractGatewayChangeTooEarly struct {
	ExecutableAt *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeTooEarly(uint256 executableAt)
func AlarmContractGatewayChangeTooEarlyErrorID() common.Hash {
	return common.HexToHash("0xfc02ec4cc5e87f26cc239f068cc304ec258355f9f5d38c1d97420634aad4a968")
}

// UnpackGatewayChangeTooEarlyError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeTooEarly(uint256 executableAt)
func (alarmContract *AlarmContract) UnpackGatewayChangeTooEarlyError(raw []byte) (*AlarmContractGatewayChangeTooEarly, error) {
	out := new(AlarmContractGatewayChangeTooEarly)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayChangeTooEarly", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayChangeTooLate represents a GatewayChangeTooLate error raised by the AlarmContract contract.
type AlarmContractGatewayChangeTooLate struct {
	ExecutableUntil *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeTooLate(uint256 executableUntil)
func AlarmContractGatewayChangeTooLateErrorID() common.Hash {
	return common.HexToHash("0xfac8639c286b18dd6f3900cbfa558571b5e2e72eb565b1c5353667a98ab3602a")
}

// UnpackGatewayChangeTooLateError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeTooLate(uint256 executableUntil)
func (alarmContract *AlarmContract) UnpackGatewayChangeTooLateError(raw []byte) (*AlarmContractGatewayChangeTooLate, error) {
	out := new(AlarmContractGatewayChangeTooLate)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayChangeTooLate", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayChangeUnknown represents a GatewayChangeUnknown error raised by the AlarmContract contract.
type AlarmContractGatewayChangeUnknown struct {
	Change [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeUnknown(bytes32 change)
func AlarmContractGatewayChangeUnknownErrorID() common.Hash {
	return common.HexToHash("0xb434d851c4cc5d3d0f0dd82548c6daadfbeb5cdaa27878c7fd0c2f493bc04368")
}

// UnpackGatewayChangeUnknownError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeUnknown(bytes32 change)
func (alarmContract *AlarmContract) UnpackGatewayChangeUnknownError(raw []byte) (*AlarmContractGatewayChangeUnknown, error) {
	out := new(AlarmContractGatewayChangeUnknown)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayChangeUnknown", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayNotGovernor represents a GatewayNotGovernor error raised by the AlarmContract contract.
type AlarmContractGatewayNotGovernor struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNotGovernor(address caller)
func AlarmContractGatewayNotGovernorErrorID() common.Hash {
	return common.HexToHash("0x35ed8471ac6d0209858ea3ef5fc49586fc715ee5db18bcf9e1acf35f5d8559c0")
}

// UnpackGatewayNotGovernorError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNotGovernor(address caller)
func (alarmContract *AlarmContract) UnpackGatewayNotGovernorError(raw []byte) (*AlarmContractGatewayNotGovernor, error) {
	out := new(AlarmContractGatewayNotGovernor)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayNotGovernor", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayNothingToWithdraw represents a GatewayNothingToWithdraw error raised by the AlarmContract contract.
type AlarmContractGatewayNothingToWithdraw struct {
	Account common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNothingToWithdraw(address account)
func AlarmContractGatewayNothingToWithdrawErrorID() common.Hash {
	return common.HexToHash("0x769fc1e79828c6a3b49b2d611be1a9797139aa68f1c6793d2913817c001277a6")
}

// UnpackGatewayNothingToWithdrawError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNothingToWithdraw(address account)
func (alarmContract *AlarmContract) UnpackGatewayNothingToWithdrawError(raw []byte) (*AlarmContractGatewayNothingToWithdraw, error) {
	out := new(AlarmContractGatewayNothingToWithdraw)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayNothingToWithdraw", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayOnlyScheduled represents a GatewayOnlyScheduled error raised by the AlarmContract contract.
type AlarmContractGatewayOnlyScheduled struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayOnlyScheduled()
func AlarmContractGatewayOnlyScheduledErrorID() common.Hash {
	return common.HexToHash("0x858770cad86ec8e4d0bfb4dcb44e191e0c5d420f21b672660e126243af0403dd")
}

// UnpackGatewayOnlyScheduledError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayOnlyScheduled()
func (alarmContract *AlarmContract) UnpackGatewayOnlyScheduledError(raw []byte) (*AlarmContractGatewayOnlyScheduled, error) {
	out := new(AlarmContractGatewayOnlyScheduled)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayOnlyScheduled", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayRefundAddressMissing represents a GatewayRefundAddressMissing error raised by the AlarmContract contract.
type AlarmContractGatewayRefundAddressMissing struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayRefundAddressMissing()
func AlarmContractGatewayRefundAddressMissingErrorID() common.Hash {
	return common.HexToHash("0x1573aa6c479157dcc65aff02251dc6d8f17a76499c4597ad395122d633ec7fd5")
}

// UnpackGatewayRefundAddressMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayRefundAddressMissing()
func (alarmContract *AlarmContract) UnpackGatewayRefundAddressMissingError(raw []byte) (*AlarmContractGatewayRefundAddressMissing, error) {
	out := new(AlarmContractGatewayRefundAddressMissing)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayRefundAddressMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayTransferFailed represents a GatewayTransferFailed error raised by the AlarmContract contract.
type AlarmContractGatewayTransferFailed struct {
	Account common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTransferFailed(address account)
func AlarmContractGatewayTransferFailedErrorID() common.Hash {
	return common.HexToHash("0x53085c6db6e73a20df9f1d261c1bdd5409ffec0be538a217b512b21cd29d2ad1")
}

// UnpackGatewayTransferFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTransferFailed(address account)
func (alarmContract *AlarmContract) UnpackGatewayTransferFailedError(raw []byte) (*AlarmContractGatewayTransferFailed, error) {
	out := new(AlarmContractGatewayTransferFailed)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayTransferFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// AlarmContractGatewayUnderpriced represents a GatewayUnderpriced error raised by the AlarmContract contract.
type AlarmContractGatewayUnderpriced struct {
	Paid   *big.Int
	Needed *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayUnderpriced(uint256 paid, uint256 needed)
func AlarmContractGatewayUnderpricedErrorID() common.Hash {
	return common.HexToHash("0xdf6ad79f3030ded44719fc67825c229b3c1980e87c58877fa0c766683862ef43")
}

// UnpackGatewayUnderpricedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayUnderpriced(uint256 paid, uint256 needed)
func (alarmContract *AlarmContract) UnpackGatewayUnderpricedError(raw []byte) (*AlarmContractGatewayUnderpriced, error) {
	out := new(AlarmContractGatewayUnderpriced)
	if err := alarmContract.abi.UnpackIntoInterface(out, "GatewayUnderpriced", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractMetaData contains all meta data concerning the GatewayContract contract.
var GatewayContractMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractIKMSRegistry\",\"name\":\"registry_\",\"type\":\"address\"},{\"internalType\":\"uint64\",\"name\":\"grace_\",\"type\":\"uint64\"},{\"internalType\":\"uint64\",\"name\":\"minLifetime_\",\"type\":\"uint64\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"GatewayAclDenied\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"GatewayAlreadyDrawn\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"inputId\",\"type\":\"bytes32\"}],\"name\":\"GatewayAlreadyRegistered\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"name\":\"GatewayAttestationInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"name\":\"GatewayCallbackFailed\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"limit\",\"type\":\"uint256\"}],\"name\":\"GatewayCallbackGasInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"available\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"needed\",\"type\":\"uint256\"}],\"name\":\"GatewayCallbackGasMissing\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayChainUnfit\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"until\",\"type\":\"uint256\"}],\"name\":\"GatewayExpiryInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"count\",\"type\":\"uint256\"}],\"name\":\"GatewayHandleCount\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"lifetime\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"least\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"most\",\"type\":\"uint256\"}],\"name\":\"GatewayLifetimeInvalid\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayMalformedCiphertext\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"GatewayMixedKeys\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayNotAllowed\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"internalType\":\"enumState\",\"name\":\"state\",\"type\":\"uint8\"}],\"name\":\"GatewayNotPending\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayNotRegistrant\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"name\":\"GatewayNothingToRetry\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"GatewayNothingToWithdraw\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"GatewayOpeningInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"GatewayOutcomeInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"precompile\",\"type\":\"address\"}],\"name\":\"GatewayPrecompileFailed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayProofMissing\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayRefundAddressMissing\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"registry\",\"type\":\"address\"}],\"name\":\"GatewayRegistryMismatch\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"name\":\"GatewayRequestMismatch\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"notBefore\",\"type\":\"uint256\"}],\"name\":\"GatewayTooEarly\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"plaintextBytes\",\"type\":\"uint256\"}],\"name\":\"GatewayTooLarge\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"name\":\"GatewayTooLate\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"GatewayTransferFailed\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"paid\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"needed\",\"type\":\"uint256\"}],\"name\":\"GatewayUnderpriced\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"GatewayUnknownHandle\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"ReentrancyGuardReentrantCall\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"Allowed\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"AllowedForDecryption\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"until\",\"type\":\"uint64\"}],\"name\":\"AllowedToRead\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"name\":\"CallbackRetried\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"owner\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"inputId\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"ciphertext\",\"type\":\"bytes\"}],\"name\":\"CiphertextRegistered\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"requestDigest\",\"type\":\"bytes32\"}],\"name\":\"DecryptionExpired\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"requestDigest\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"outcomesDigest\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"enumStatus\",\"name\":\"reason\",\"type\":\"uint8\"},{\"indexed\":false,\"internalType\":\"bool\",\"name\":\"callbackSucceeded\",\"type\":\"bool\"}],\"name\":\"DecryptionFulfilled\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"requestDigest\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"outcomesDigest\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"enumStatus\",\"name\":\"reason\",\"type\":\"uint8\"},{\"indexed\":false,\"internalType\":\"bool\",\"name\":\"callbackSucceeded\",\"type\":\"bool\"}],\"name\":\"DecryptionRejected\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"requestDigest\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes32[]\",\"name\":\"handles\",\"type\":\"bytes32[]\"},{\"indexed\":false,\"internalType\":\"uint64[]\",\"name\":\"registeredAt\",\"type\":\"uint64[]\"},{\"indexed\":false,\"internalType\":\"bytes4\",\"name\":\"selector\",\"type\":\"bytes4\"},{\"components\":[{\"internalType\":\"enumProof\",\"name\":\"proof\",\"type\":\"uint8\"},{\"internalType\":\"uint32\",\"name\":\"callbackGasLimit\",\"type\":\"uint32\"},{\"internalType\":\"uint64\",\"name\":\"deadline\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"}],\"indexed\":false,\"internalType\":\"structOptions\",\"name\":\"options\",\"type\":\"tuple\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"fee\",\"type\":\"uint256\"}],\"name\":\"DecryptionRequested\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"fee\",\"type\":\"uint256\"}],\"name\":\"FeeBumped\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"treasury\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"amount\",\"type\":\"uint256\"}],\"name\":\"FeesWithdrawn\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"Revoked\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"RevokedForDecryption\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"enumState\",\"name\":\"state\",\"type\":\"uint8\"}],\"name\":\"SettlementSkipped\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"amount\",\"type\":\"uint256\"}],\"name\":\"Withdrawn\",\"type\":\"event\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"allow\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"allowForDecryption\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"},{\"internalType\":\"uint64\",\"name\":\"until\",\"type\":\"uint64\"}],\"name\":\"allowRead\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"allowTransient\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"internalType\":\"bytes32\",\"name\":\"requestDigest\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"outcomesDigest\",\"type\":\"bytes32\"}],\"name\":\"attestationId\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"name\":\"bumpFee\",\"outputs\":[],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"creditOf\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"owner\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"draw\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32[]\",\"name\":\"handles\",\"type\":\"bytes32[]\"},{\"components\":[{\"internalType\":\"enumProof\",\"name\":\"proof\",\"type\":\"uint8\"},{\"internalType\":\"uint32\",\"name\":\"callbackGasLimit\",\"type\":\"uint32\"},{\"internalType\":\"uint64\",\"name\":\"deadline\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"}],\"internalType\":\"structOptions\",\"name\":\"options\",\"type\":\"tuple\"}],\"name\":\"estimateFee\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"price\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"components\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes4\",\"name\":\"selector\",\"type\":\"bytes4\"},{\"components\":[{\"internalType\":\"enumProof\",\"name\":\"proof\",\"type\":\"uint8\"},{\"internalType\":\"uint32\",\"name\":\"callbackGasLimit\",\"type\":\"uint32\"},{\"internalType\":\"uint64\",\"name\":\"deadline\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"}],\"internalType\":\"structOptions\",\"name\":\"options\",\"type\":\"tuple\"}],\"internalType\":\"structRequest\",\"name\":\"request\",\"type\":\"tuple\"},{\"internalType\":\"bytes32[]\",\"name\":\"handles\",\"type\":\"bytes32[]\"}],\"name\":\"expire\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"feesOf\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"grace\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"inputId\",\"type\":\"bytes32\"}],\"name\":\"handleOf\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"infoOf\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"},{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"},{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"owner\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"}],\"name\":\"inputIdOf\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"isAllowed\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"isAllowedForDecryption\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"minLifetime\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"readableUntil\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"owner\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"ciphertext\",\"type\":\"bytes\"}],\"name\":\"register\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"registry\",\"outputs\":[{\"internalType\":\"contractIKMSRegistry\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"requestCount\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32[]\",\"name\":\"handles\",\"type\":\"bytes32[]\"},{\"internalType\":\"bytes4\",\"name\":\"selector\",\"type\":\"bytes4\"},{\"components\":[{\"internalType\":\"enumProof\",\"name\":\"proof\",\"type\":\"uint8\"},{\"internalType\":\"uint32\",\"name\":\"callbackGasLimit\",\"type\":\"uint32\"},{\"internalType\":\"uint64\",\"name\":\"deadline\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"}],\"internalType\":\"structOptions\",\"name\":\"options\",\"type\":\"tuple\"}],\"name\":\"requestDecryption\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"components\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes4\",\"name\":\"selector\",\"type\":\"bytes4\"},{\"components\":[{\"internalType\":\"enumProof\",\"name\":\"proof\",\"type\":\"uint8\"},{\"internalType\":\"uint32\",\"name\":\"callbackGasLimit\",\"type\":\"uint32\"},{\"internalType\":\"uint64\",\"name\":\"deadline\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"}],\"internalType\":\"structOptions\",\"name\":\"options\",\"type\":\"tuple\"}],\"internalType\":\"structRequest\",\"name\":\"request\",\"type\":\"tuple\"},{\"internalType\":\"bytes32[]\",\"name\":\"handles\",\"type\":\"bytes32[]\"},{\"internalType\":\"enumStatus[]\",\"name\":\"statuses\",\"type\":\"uint8[]\"},{\"internalType\":\"bytes[]\",\"name\":\"plaintexts\",\"type\":\"bytes[]\"}],\"name\":\"retryCallback\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"revoke\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"revokeForDecryption\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"revokeTransient\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"components\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes4\",\"name\":\"selector\",\"type\":\"bytes4\"},{\"components\":[{\"internalType\":\"enumProof\",\"name\":\"proof\",\"type\":\"uint8\"},{\"internalType\":\"uint32\",\"name\":\"callbackGasLimit\",\"type\":\"uint32\"},{\"internalType\":\"uint64\",\"name\":\"deadline\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"}],\"internalType\":\"structOptions\",\"name\":\"options\",\"type\":\"tuple\"}],\"internalType\":\"structRequest\",\"name\":\"request\",\"type\":\"tuple\"},{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"enumStatus\",\"name\":\"status\",\"type\":\"uint8\"},{\"internalType\":\"bytes32\",\"name\":\"inputId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"seed\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"plaintext\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"c1\",\"type\":\"bytes\"},{\"internalType\":\"bytes32\",\"name\":\"restHash\",\"type\":\"bytes32\"}],\"internalType\":\"structOutcome[]\",\"name\":\"outcomes\",\"type\":\"tuple[]\"},{\"internalType\":\"bytes\",\"name\":\"attestation\",\"type\":\"bytes\"}],\"name\":\"settle\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"components\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"components\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes4\",\"name\":\"selector\",\"type\":\"bytes4\"},{\"components\":[{\"internalType\":\"enumProof\",\"name\":\"proof\",\"type\":\"uint8\"},{\"internalType\":\"uint32\",\"name\":\"callbackGasLimit\",\"type\":\"uint32\"},{\"internalType\":\"uint64\",\"name\":\"deadline\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"}],\"internalType\":\"structOptions\",\"name\":\"options\",\"type\":\"tuple\"}],\"internalType\":\"structRequest\",\"name\":\"request\",\"type\":\"tuple\"},{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"enumStatus\",\"name\":\"status\",\"type\":\"uint8\"},{\"internalType\":\"bytes32\",\"name\":\"inputId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"seed\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"plaintext\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"c1\",\"type\":\"bytes\"},{\"internalType\":\"bytes32\",\"name\":\"restHash\",\"type\":\"bytes32\"}],\"internalType\":\"structOutcome[]\",\"name\":\"outcomes\",\"type\":\"tuple[]\"},{\"internalType\":\"bytes\",\"name\":\"attestation\",\"type\":\"bytes\"}],\"internalType\":\"structSettlement[]\",\"name\":\"settlements\",\"type\":\"tuple[]\"}],\"name\":\"settleMany\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"name\":\"statusOf\",\"outputs\":[{\"internalType\":\"enumState\",\"name\":\"\",\"type\":\"uint8\"},{\"internalType\":\"enumStatus\",\"name\":\"\",\"type\":\"uint8\"},{\"internalType\":\"enumCallback\",\"name\":\"\",\"type\":\"uint8\"},{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"},{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"internalType\":\"enumStatus\",\"name\":\"status\",\"type\":\"uint8\"},{\"internalType\":\"bytes32\",\"name\":\"inputId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"seed\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"plaintext\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"c1\",\"type\":\"bytes\"},{\"internalType\":\"bytes32\",\"name\":\"restHash\",\"type\":\"bytes32\"}],\"internalType\":\"structOutcome\",\"name\":\"outcome\",\"type\":\"tuple\"}],\"name\":\"verifyOpening\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"version\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"withdraw\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"withdrawFees\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "GatewayContract",
	Bin: "0x60e080604052346101f157606081616400803803809161001f8285610232565b8339810103126101f15780516001600160a01b03811691908281036101f157610056604061004f60208501610269565b9301610269565b6080919091526001600160401b038116600181108015610226575b610208575060c05260a0526040516308b0c8db60e11b8152602081600481855afa9081156101fd575f916101b7575b50306001600160a01b03909116036101a5576040516100c0604082610232565b6003815262f00f1160e81b60208201526100e16100db61027d565b82610304565b15610196576100f8906100f261027d565b906106d7565b61019657604051615c2790816107b9823960805181818161025d01528181610405015281816106f40152818161166c01528181611c3d01528181611ead0152818161229d0152818161252f01528181612a7b015281816132ba01528181613ac501528181613e41015281816142710152614432015260a0518181816109a8015281816131990152614dce015260c0518181816127bd01526129340152f35b6302bf5c5560e01b5f5260045ffd5b63027a151560e61b5f5260045260245ffd5b90506020813d6020116101f5575b816101d260209383610232565b810103126101f157516001600160a01b03811681036101f1575f6100a0565b5f80fd5b3d91506101c5565b6040513d5f823e3d90fd5b63aaae4c9d60e01b5f52600452600160245262278d0060445260645ffd5b5062278d008111610071565b601f909101601f19168101906001600160401b0382119082101761025557604052565b634e487b7160e01b5f52604160045260245ffd5b51906001600160401b03821682036101f157565b6040519061028c608083610232565b606082527f68cc9e9672fadedf1e311e0057fc906dfd37d1077ca027954c45336405e66e5e6060837fa9937528bda5826cf5c7da77a5f5e46719a9748f4ea0aa491c8fba92081e5d5560208201527f457ab36ec4f6335954c6d87987d0b28301bd8da166493bb537c842d20396da5a60408201520152565b60608251036106d1576104575f5160206163e05f395f51905f52610478819361043a61043f6040519261036d60488560208082019467494320494245000160c01b86525f60288401528051918291018484015e81015f838201520301601f198101865285610232565b61043a600360405195610381606088610232565b60238752606060208801977f69632d7665746b642d626c7331322d3338312d6962652d686173682d746f2d6d89526261736b60e81b604082015251976103f2600160206040518c819d83830196875e8082019060ff60f81b9060f81b16838201520301601e1981018c52018a610232565b6040519586935f60208601525f60408601525180918486015e83018460f41b838201525f606282015289518092606383015e01015f838201520301601f198101835282610232565b610787565b61046560405161043a81610457878660208401610741565b03601f198101835282610232565b9586936040519485931860208401610764565b60801c91600160801b90090880156106d157600e90610100604051916104a061012084610232565b8183526105ba6020808086016f024aa2b2f08f0a91260805272dc5105181527fc6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb860408801526f13e02b6052719f607dacd3a088274f6560608801527f596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e60808801526f0ce5d527727d6e118cc9cdc6da2e351a60a08801527fadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e193548608b8280160c08801526f0606c4a02ea734cc32acd2b02bc28b9960e08801527fcb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be86880152604051948591838301985180918a5e8201908382015203018084520182610232565b5a604051938385526020850195869361012087016040525192fa6101003d1416156106bd5760209060e0810151610100820151808217156106ac575b6f0d0088f51cbff34d258dd3db21a5d66b8211918215610660575b505015610654576040600560fd1b5b6080830151908160801c606085015160801b171794519060801b179101516060850151149060408501511416920151141690565b6040600160ff1b610620565b6f0d0088f51cbff34d258dd3db21a5d66b14915081610682575b505f80610611565b7fb23ba5c279c2895fb39869507b587b120f55ffff58a9ffffdcff7fffffffd5551090505f61067a565b505060a081015160c08201516105f6565b6339a7e32d60e21b5f52600e60045260245ffd5b50505f90565b60608251036106d1576104575f5160206163e05f395f51905f52610478819361043a61043f6040519261036d60488560208082019467494320494245000160c01b8652600160288401528051918291018484015e81015f838201520301601f198101865285610232565b6021926020928252600160f81b838301528051928391018483015e01015f815290565b6021926020928252600160f91b838301528051928391018483015e01015f815290565b5f602091828151910160025afa60203d1416905f5191156107a457565b6339a7e32d60e21b5f52600260045260245ffdfe60e06040526004361015610011575f80fd5b5f3560e01c806301c346e4146132e5578063087fa375146132055780630c1a880a146131bd5780631eefddb11461315b5780633ccfd60b146130aa5780633e395cec14612fc757806341ba06cc1461288a5780634979bcdf146127e15780634d8b31651461277f57806354fd4d50146127465780635badbe4c1461270b578063698e7447146126735780636bd59ae9146123ea5780636e62937f1461213b57806375807250146120d8578063799719fe146116905780637b1039991461162257806382027b6d146115d45780639692a0ea1461156857806397455348146115225780639ac2b51914610f39578063a4188cac14610ea4578063aa68d77414610e56578063ad35efd414610cdd578063b9496b6214610c1b578063c0d0294314610bce578063c8b72b7b14610a80578063d71e4dcc14610a44578063d8c8777b14610872578063d969631e146107ed578063ddf51330146105e3578063ebb71194146103bc578063efd8871a1461030b5763ffbda1c31461018f575f80fd5b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f4576004355f52600660205261020b60405f20549073ffffffffffffffffffffffffffffffffffffffff82169163ffffffff8160a01c1691617fff65ffffffffffff8360c01c169260f01c1690565b90929163ffffffff604051917f707f23c400000000000000000000000000000000000000000000000000000000835216600482015260208160248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa908115610300575f916102c9575b5060809367ffffffffffffffff9173ffffffffffffffffffffffffffffffffffffffff6040519516855260208501521660408301526060820152f35b90506020813d6020116102f8575b816102e4602093836135e5565b810103126102f45751608061028d565b5f80fd5b3d91506102d7565b6040513d5f823e3d90fd5b346102f45760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043561034561343b565b9061038673ffffffffffffffffffffffffffffffffffffffff8316928333036103ae575b825f525f60205260405f20845f526020525f60408120558261480e565b33907f0eacc78f9b7825280a64d8c70d21fdba612299a49e580dd9dcaa9e84325611b05f80a4005b6103b783615346565b610369565b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043573ffffffffffffffffffffffffffffffffffffffff7f000000000000000000000000000000000000000000000000000000000000000016906040517f9df4efa5000000000000000000000000000000000000000000000000000000008152816004820152602081602481865afa908115610300575f91610594575b5061047382613a7c565b918215610552576020602494604051958680927f6f4ce56a0000000000000000000000000000000000000000000000000000000082528560048301525afa938415610300576105219463ffffffff915f91610523575b50165f526003602052600160405f2055604051908382527f7dae2ebbcfe5496fc999131fbc530cc1579c5bfe5097a2986d5fa4b5e06e92b5602073ffffffffffffffffffffffffffffffffffffffff851693a361478e565b005b610545915060203d60201161054b575b61053d81836135e5565b810190613a60565b866104c9565b503d610533565b73ffffffffffffffffffffffffffffffffffffffff827f769fc1e7000000000000000000000000000000000000000000000000000000005f521660045260245ffd5b90506020813d6020116105db575b816105af602093836135e5565b810103126102f4575173ffffffffffffffffffffffffffffffffffffffff811681036102f45783610469565b3d91506105a2565b346102f45760a07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043567ffffffffffffffff81116102f457610632903690600401613481565b60807fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc3601126102f45761066591614875565b5060443563ffffffff8116908181036102f4575062011170018062011170116107c05761069191613b61565b60243560038110156102f4576002146107b1575b63ffffffff604051927f7896566f00000000000000000000000000000000000000000000000000000000845216600483015260408260248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa918215610300575f905f9361074c575b60206107446fffffffffffffffffffffffffffffffff861685614aa1565b604051908152f35b9250506040823d6040116107a9575b81610768604093836135e5565b810103126102f45760208251920151906fffffffffffffffffffffffffffffffff821682036102f45790916fffffffffffffffffffffffffffffffff610726565b3d915061075b565b620249f08101809111156106a5575b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043567ffffffffffffffff81116102f45761083f61084d913690600401613481565b90610848614d3a565b613cc6565b5f7f9b779b17422d0df92223018b32b4d1fa46e071723d6817e2486d003becc55f005d005b346102f4576101207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043560e07fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc3601126102f4576101043567ffffffffffffffff81116102f4576108f0903690600401613481565b90825f52600760205260405f2091600183015460ff8116610910816134e0565b60018103610a0c575061092284614dae565b15610997575061093c9161093791369161372c565b614eb7565b90540361096c5760e43573ffffffffffffffffffffffffffffffffffffffff811681036102f457610521916153ee565b7f5b8d1cdb000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b6109d2859167ffffffffffffffff807f0000000000000000000000000000000000000000000000000000000000000000169160381c16613b61565b90600182018092116107c0577f70556112000000000000000000000000000000000000000000000000000000005f5260045260245260445ffd5b857f660945d5000000000000000000000000000000000000000000000000000000005f52600452610a3c816134e0565b60245260445ffd5b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f4576020610744600435613a7c565b60207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f457600435805f526007602052600160405f2001805460ff8116610acb816134e0565b60018103610b9e57506fffffffffffffffffffffffffffffffff8034169160781c1601906fffffffffffffffffffffffffffffffff82116107c0576fffffffffffffffffffffffffffffffff81610b907f29f32d8aaa628cedd7fc3d76dfb70145575d4be7c4bc3a5eaf4c51b9b54474cb94602094907fff00000000000000000000000000000000ffffffffffffffffffffffffffffff7effffffffffffffffffffffffffffffff00000000000000000000000000000083549260781b169116179055565b5460781c16604051908152a2005b837f660945d5000000000000000000000000000000000000000000000000000000005f52600452610a3c816134e0565b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f4576004355f526001602052602060ff60405f2054166040519015158152f35b346102f45760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043573ffffffffffffffffffffffffffffffffffffffff610c6a61343b565b610c73836145cc565b825f525f60205260405f208282165f5260205260405f2060017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff00825416179055169033907fcf07c7f81f09ed061783cfd8468b6b80d89d10e79b7c249e50b439b340f487715f80a4005b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f4576004355f52600760205260405f20600160405191610d2983613548565b805483520154602082019160ff8216610d41816134e0565b83526040810191610d5860ff8260081c1684613812565b60ff8160101c16936060830194610d6e816134e0565b855263ffffffff8260181c1660808401526fffffffffffffffffffffffffffffffff60c060a085019467ffffffffffffffff8560381c168652019260781c1682525192610dba846134e0565b51916004831015610e2957610e0f6fffffffffffffffffffffffffffffffff67ffffffffffffffff60a0975193610df0856134e0565b51169351169360405195610e03816134e0565b865260208601906134ea565b610e18816134e0565b604084015260608301526080820152f35b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602160045260245ffd5b346102f45760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f4576020610744610e9261345e565b610e9a61343b565b60443591306153a1565b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f457600435610edf81615346565b805f52600160205260405f207fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff00815416905533907f82f799abad1d5401d3a2c959674be6c40d5b04c10c9fd414c581e305237ac6c25f80a3005b346102f4576101607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043560e07fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc3601126102f4576101043567ffffffffffffffff81116102f457610fb7903690600401613481565b6101243567ffffffffffffffff81116102f457610fd8903690600401613481565b906101443567ffffffffffffffff81116102f457610ffa903690600401613481565b959094611005614d3a565b815f52600760205260405f20946001860196875498600260ff8b60101c1661102c816134e0565b036114f6578287148015906114ec575b6114c05761104b36848661372c565b9561105588613714565b9a6110636040519c8d6135e5565b888c5260208c018960051b83013681116102f45783915b8183106114a75750505061108d83613714565b9861109b6040519a8b6135e5565b838a5260208a01918460051b928387013681116102f45787915b81831061146a575050506110c98a516152a8565b9b5f5b8b5181101561114c578f906110ed816110e68f8290613cb2565b5193613cb2565b516004811015610e29578f8f906001946111459361113061110f878096613cb2565b5160208151910120916040519361112585613591565b845260208401613812565b604082015261113f8383613cb2565b52613cb2565b50016110cc565b508d61116d61115a8f615abb565b611168610937368d8f61372c565b615326565b82540361143e57620400007fffffffffffffffffffffffffffffffffffffffffffffffffffffffffff00ffff5f94161790555560405196887f9e48404d7fada2e2883eddd739c2c542d62acc8d7339dc888ba59157023a57f85f80a2606435967fffffffff00000000000000000000000000000000000000000000000000000000881688036102f45761121d899693926020928389019a8b528c60248a0152608060448a015260a48901916138ce565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc8782030160648801528281520193905f905b80821061140e575050507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc84840301608485015280835260208084019284010192855f917fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe182360301905b848410611391578b888b6112f6828b037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018452836135e5565b60243573ffffffffffffffffffffffffffffffffffffffff811681036102f45760a4359163ffffffff83168084036102f4575f94611338869592869350615b51565b51925af115611366575f7f9b779b17422d0df92223018b32b4d1fa46e071723d6817e2486d003becc55f005d005b7fc9c29236000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b91939590929496507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08282030187528735838112156102f4578401906020823592019167ffffffffffffffff81116102f45780360383136102f4576113fc6020928392600195613918565b990197019401918996979593916112bb565b91809591939650359060048210156102f45760208161143082936001956134ea565b019501920188959291611250565b8a7f5b8d1cdb000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b823567ffffffffffffffff81116102f457890136601f820112156102f45760209161149c839236908481359101613660565b8152019201916110b5565b823560048110156102f45781526020928301920161107a565b847f5b8d1cdb000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b508281141561103c565b847faa167876000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b346102f45760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f457602061074460643560443560243560043530615232565b346102f45760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f4576004356115a261343b565b73ffffffffffffffffffffffffffffffffffffffff6115c18284615a5f565b5c1633146115cb57005b6105219161480e565b346102f45760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f457602061161861161061343b565b6004356139b1565b6040519015158152f35b346102f4575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f457602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b346102f4576101407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043560e07fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc3601126102f4576101043567ffffffffffffffff81116102f45761170e903690600401613481565b6101243567ffffffffffffffff81116102f45761172f9036906004016134b2565b611737614d3a565b845f52600760205260405f209260ff600185015416611755816134e0565b600181036120a8575061176784614dae565b61207c576117758186614e39565b9361177f85614eb7565b9054036120505761178e613bb2565b50855f52600760205260405f20946117a4613b6e565b948086526117b183613714565b6117be60405191826135e5565b8381527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe06117eb85613714565b01366020830137602087015261180083613714565b61180d60405191826135e5565b8381527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe061183a85613714565b015f5b81811061203f57505060408701526001608087015261185b836152a8565b925f5b818110611e66575050505061187290615abb565b606084015283549260405193611887856135c9565b8452602084019481865260a0820151155f14611e5c5760806003925b6118b160018401948561381e565b0151906004821015610e29576118c85f9284613855565b55546fffffffffffffffffffffffffffffffff8160781c169081611e33575b5050835160843560038110156102f457600214908115611e21575b50611c1d575b5050825f52600760205260405f2091519060019260036064357fffffffff0000000000000000000000000000000000000000000000000000000081168082036102f457611a43575b5061195e9060018301613891565b8315611a2b575b5060a08201516119dd5751608060608301519201516004811015610e29577f22095fdc0bb18ca6ef4e75ce8e5995addec497a38fa4a3ea5ea85ae3da569bbc936119b59160405194859485614f1b565b0390a25f7f9b779b17422d0df92223018b32b4d1fa46e071723d6817e2486d003becc55f005d005b51608060608301519201516004811015610e29577fd17f5bdc0d45f7e4b2cad3ff2c6f7e51ee244429a1049a24dba28bdebdefdaf593611a239160405194859485614f1b565b0390a261084d565b611a3b8251606085015190615326565b905584611965565b9194611a7c91508451602086015191604087015190604051948593602085019788528b60248601526080604486015260a4850190614aed565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc848203016064850152602080865192838152019501905f5b818110611bf4575050507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc838503016084840152815180855260208501946020808360051b8301019401955f915b838310611ba4575050505050611b409250037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018352826135e5565b6024359173ffffffffffffffffffffffffffffffffffffffff831683036102f45760a4359063ffffffff8216918281036102f4575f948594859250611b8485615b51565b5193f1928315611b9a5761195e60015b90611950565b61195e6002611b94565b919395509193602080611be0837fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0868b96030187528a5161396e565b980193019301909287959396949296611b03565b919395839550602081611c0c829388979597516134ea565b019401910191869492959395611ab5565b611c25613bd2565b5073ffffffffffffffffffffffffffffffffffffffff7f000000000000000000000000000000000000000000000000000000000000000016916040517f6f4ce56a0000000000000000000000000000000000000000000000000000000081526044356004820152602081602481875afa908115610300575f91611e02575b50865f52600760205263ffffffff80600160405f20015460181c16911603611dd657611d5c92602092611d06611ce6875160608a51015190604435908c30615232565b9360405192611cf484613591565b60443584528684019586523691613660565b9060408101918252519251905192604051958694859384937ffb2cb35e0000000000000000000000000000000000000000000000000000000085526004850152602484015260606044840152606483019061396e565b03915afa908115610300575f91611da7575b5015611d7b578380611908565b827f6f83fd8d000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b611dc9915060203d602011611dcf575b611dc181836135e5565b810190613956565b84611d6e565b503d611db7565b857f6f83fd8d000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b611e1b915060203d60201161054b5761053d81836135e5565b87611ca3565b905060a0810151905151141586611902565b63ffffffff9060181c165f526003602052611e5360405f20918254613b61565b905585806118e7565b60806002926118a3565b611e71818386614df9565b90611e89611e8260808401846134f7565b3691613660565b6004602084013510156102f4575f6020840135600103611fa757611ed182856044357f000000000000000000000000000000000000000000000000000000000000000061460d565b15611f715760a08b01611ee481516136e7565b90525b6102f45782611f098b611f04856020806001990135930151613cb2565b613812565b611f1d8360408d01518461113f8383613cb2565b50611f506020611f2d8589613cb2565b51938181519101209260405194611f4386613591565b8552013560208401613812565b6040820152611f5f8288613cb2565b52611f6a8187613cb2565b500161185e565b611f7b8387613cb2565b517f72ad2969000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b505f9a9896949997959392919a505f6020830135158015612035575b15611ffe57611fd28c8c613cb2565b517f694c6c50000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b6080899b96989a9c939495979901516004811015610e2957600103611ee757505f612030602085013560808d01613812565b611ee7565b5081511515611fc3565b80606060208093860101520161183d565b857f5b8d1cdb000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b857f95f6ac35000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b867f660945d5000000000000000000000000000000000000000000000000000000005f52600452610a3c816134e0565b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45773ffffffffffffffffffffffffffffffffffffffff61212461345e565b165f526002602052602060405f2054604051908152f35b346102f45760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45761217261345e565b6024356044359160643567ffffffffffffffff81116102f4576121999036906004016134b2565b9190926121a68385614c71565b156123c2576121b7818333306153a1565b92835f52600560205260405f2054612396577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff9881018181116107c057604051906060600888018337606082209181606889018237207fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff788301918383116107c0576122449183918a896154ac565b95855f5260056020528660405f2055604051907f0be3841900000000000000000000000000000000000000000000000000000000825288600483015260208260248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa9384156103005760209989967f6a08d35f4143ac0bb33b334cb62ae5a4469446c11ae031b59e3fd16052748de29673ffffffffffffffffffffffffffffffffffffffff96612365965f92612376575b5060f01b9077ffffffff00000000000000000000000000000000000000004360c01b9160a01b1633171717885f5260068d5260405f2055604051998a528b8a01526040890152608060608901526080880191613918565b9316938033940390a4604051908152f35b61238f9192508e3d60201161054b5761053d81836135e5565b908e61230e565b837f602103f4000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b7f37dc24d8000000000000000000000000000000000000000000000000000000005f5260045ffd5b346102f45760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45761242161345e565b6044357fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff43014381116107c05760405160208101916024358352836040830152406060820152606081526124766080826135e5565b51902091612486838233306153a1565b60405160208101917f9aaf80421768ea2565433217c55cf4a2955f27cc8ae048daa26ed36bcaa374a983526040820152604081526124c56060826135e5565b519020906124d3838361547a565b92835f52600660205260405f205461264757604051947f0be3841900000000000000000000000000000000000000000000000000000000865281600487015260208660248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa958615610300576020967f8020000000000000000000000000000000000000000000000000000000000000915f9161262a575b5077ffffffff00000000000000000000000000000000000000004360c01b9160a01b1633171717855f526006875260405f205560405193845285840152604083015260806060830152827f6a08d35f4143ac0bb33b334cb62ae5a4469446c11ae031b59e3fd16052748de273ffffffffffffffffffffffffffffffffffffffff86608086015f81525f80838301375f9101908152931693339381900390a4604051908152f35b6126419150883d8a1161054b5761053d81836135e5565b88612584565b837fa1b2d8a4000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f4576004356126ae816145cc565b805f52600160205260405f2060017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0082541617905533907fe4f7fabfc72e1dcb9c953095b6923ff299a6d47672b5e1b80d40129d63f5bbf35f80a3005b346102f4575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f4576020600454604051908152f35b346102f4575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f457602060405160028152f35b346102f4575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f457602060405167ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b346102f45760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043561281b61343b565b906128268282614bf5565b1561284b575050602067ffffffffffffffff5b67ffffffffffffffff60405191168152f35b5f525f60205273ffffffffffffffffffffffffffffffffffffffff60405f2091165f52602052602067ffffffffffffffff60405f205460081c16612839565b60c07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043567ffffffffffffffff81116102f4576128d4903690600401613481565b907fffffffff00000000000000000000000000000000000000000000000000000000602435169081602435036102f45760807fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffbc3601126102f457604435917f000000000000000000000000000000000000000000000000000000000000000067ffffffffffffffff166003841080156102f4578415612f9f576064359163ffffffff8316908184036102f457624c4b4082118015612f8d575b612f615767ffffffffffffffff6129a26137fb565b1642811115612f5a576129b69042906136da565b8181108015612f4e575b612f1957505073ffffffffffffffffffffffffffffffffffffffff6129e3613696565b1615612ef1576129f38786614875565b989196905f5b838110612e8157508362011170018062011170116107c057612a1a91613b61565b9284156102f45760028914612e6d575b63ffffffff604051987f7896566f000000000000000000000000000000000000000000000000000000008a5216938460048a015260408960248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa8015610300575f995f91612e07575b50906fffffffffffffffffffffffffffffffff612aca921690614aa1565b95863410612dd757612aed612add613696565b612ae789346136da565b90614ab4565b845f52600360205260405f205415612dc3575b612b0b6004546136e7565b998a600455612b1b36868661372c565b9860405197612b29896135ad565b156102f4578188528260208901526084359467ffffffffffffffff8616968787036102f4578660408b015260a4359873ffffffffffffffffffffffffffffffffffffffff8a169a8b8b036102f4578f9d81612b90918f9360608f9101526024359033614b20565b9d8e92612b9b6137fb565b9160405194612ba986613548565b8552602085019460018652612c1b600160408301925f845260608101945f86526080820196875267ffffffffffffffff60a08301981688526fffffffffffffffffffffffffffffffff60c08301991689525f52600760205260405f2090518155019651612c15816134e0565b8761381e565b516004811015610e2957612c2f9086613855565b51612c39816134e0565b612c439085613891565b51908354905160381b6effffffffffffffff00000000000000169160181b66ffffffff00000016907fffffffffffffffffffffffffffffffffff000000000000000000000000ffffff1617178255516fffffffffffffffffffffffffffffffff16612cf891907fff00000000000000000000000000000000ffffffffffffffffffffffffffffff7effffffffffffffffffffffffffffffff00000000000000000000000000000083549260781b169116179055565b6040519b8c5260208c0161012090526101208c0190612d16926138ce565b8a810360408c01528d51908181526020019d602001905f5b818110612d9f57505050928b989592612d797f7051245061133b6a5799665f7b952e2306984583c78ccd230f93bd230d86c02e99969360209f9c999660608b015260808a019061390b565b5060a08701525060c08501525060e08301526101008201528033940390a4604051908152f35b90919e8f5167ffffffffffffffff1681526020019e60200190600101919091612d2e565b845f526003602052600160405f2055612b00565b867fdf6ad79f000000000000000000000000000000000000000000000000000000005f523460045260245260445ffd5b919950506040813d604011612e65575b81612e24604093836135e5565b810103126102f45760208151910151986fffffffffffffffffffffffffffffffff8a168a036102f45790986fffffffffffffffffffffffffffffffff612aac565b3d9150612e17565b92620249f081018091116107c05792612a2a565b612e8c818585614865565b35612e9733826139b1565b1580612eda575b612eab57506001016129f9565b7fa702a5c7000000000000000000000000000000000000000000000000000000005f526004523360245260445ffd5b50805f52600160205260ff60405f20541615612e9e565b7f1573aa6c000000000000000000000000000000000000000000000000000000005f5260045ffd5b7faaae4c9d000000000000000000000000000000000000000000000000000000005f5260045260245262278d0060445260645ffd5b5062278d0081116129c0565b505f6129b6565b507f484a4115000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b50841515801561298d5750811561298d565b7fa6ce2da0000000000000000000000000000000000000000000000000000000005f5260045ffd5b346102f45760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043561300161343b565b61300b33836139b1565b1561307a5761301a81836139b1565b1561302157005b61302b8183615a5f565b5c60d01c90600182018092116107c05761307791339079ffffffffffff00000000000000000000000000000000000000006130663387615a5f565b5c60301c169060d01b171792615a5f565b5d005b507f84c3f991000000000000000000000000000000000000000000000000000000005f526004523360245260445ffd5b346102f4575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f457335f52600260205260405f2054801561312f5761052190335f5260026020525f60408120556040518181527f7084f5476618d8e60b11ef0d7d3f06914655adb8793e28ff7f018d4c76d505d560203392a23361478e565b7f769fc1e7000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b346102f4575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f457602060405167ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b346102f45760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f4576004355f526005602052602060405f2054604051908152f35b346102f45760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760243567ffffffffffffffff81116102f457806004019060e07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc82360301126102f45760248101359160048310156102f457600160209314918261329f575b50506040519015158152f35b6132de9250611e8260846132b49201836134f7565b906004357f000000000000000000000000000000000000000000000000000000000000000061460d565b8280613293565b346102f45760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126102f45760043561331f61343b565b6044359067ffffffffffffffff8216918281036102f45761333f846145cc565b835f525f60205260405f2073ffffffffffffffffffffffffffffffffffffffff83165f5260205260405f20904284108015613424575b6133f8579073ffffffffffffffffffffffffffffffffffffffff92917fffffffffffffffffffffffffffffffffffffffffffffff0000000000000000ff68ffffffffffffffff0083549260081b16911617905560405192835216917fbdc913ae8d138d53309d3f8258287c2bff329f9fd58c832f9729e0a582ca9dda60203393a4005b837fe39c6e24000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b5067ffffffffffffffff825460081c168410613375565b6024359073ffffffffffffffffffffffffffffffffffffffff821682036102f457565b6004359073ffffffffffffffffffffffffffffffffffffffff821682036102f457565b9181601f840112156102f45782359167ffffffffffffffff83116102f4576020808501948460051b0101116102f457565b9181601f840112156102f45782359167ffffffffffffffff83116102f457602083818601950101116102f457565b60051115610e2957565b906004821015610e295752565b9035907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe1813603018212156102f4570180359067ffffffffffffffff82116102f4576020019181360383136102f457565b60e0810190811067ffffffffffffffff82111761356457604052565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b6060810190811067ffffffffffffffff82111761356457604052565b6080810190811067ffffffffffffffff82111761356457604052565b6040810190811067ffffffffffffffff82111761356457604052565b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff82111761356457604052565b67ffffffffffffffff811161356457601f017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe01660200190565b92919261366c82613626565b9161367a60405193846135e5565b8294818452818301116102f4578281602093845f960137010152565b60a43573ffffffffffffffffffffffffffffffffffffffff811681036102f45790565b3573ffffffffffffffffffffffffffffffffffffffff811681036102f45790565b919082039182116107c057565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff81146107c05760010190565b67ffffffffffffffff81116135645760051b60200190565b92919061373881613714565b9361374660405195866135e5565b602085838152019160051b81019283116102f457905b82821061376857505050565b813581526020918201910161375c565b91908260809103126102f457604051613790816135ad565b8092803560038110156102f4578252602081013563ffffffff811681036102f457602083015260408101359067ffffffffffffffff821682036102f457606091604084015201359073ffffffffffffffffffffffffffffffffffffffff821682036102f45760600152565b60843567ffffffffffffffff811681036102f45790565b6004821015610e295752565b90613828816134e0565b60ff7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff008354169116179055565b906004811015610e29577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff00ff61ff0083549260081b169116179055565b9061389b816134e0565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffff00ffff62ff000083549260101b169116179055565b90918281527f07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff83116102f45760209260051b809284830137010190565b906003821015610e295752565b601f82602094937fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe093818652868601375f8582860101520116010190565b908160209103126102f4575180151581036102f45790565b907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f602080948051918291828752018686015e5f8582860101520116010190565b905b73ffffffffffffffffffffffffffffffffffffffff81166139d45750505f90565b6139de8183614bf5565b613a2c576139ec9082615a5f565b5c73ffffffffffffffffffffffffffffffffffffffff81169065ffffffffffff613a168385615a5f565b5c60d01c9160a01c1603156139b3575b50505f90565b5050600190565b357fffffffff00000000000000000000000000000000000000000000000000000000811681036102f45790565b908160209103126102f4575163ffffffff811681036102f45790565b604051907f6f4ce56a000000000000000000000000000000000000000000000000000000008252600482015260208160248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa80156103005763ffffffff915f91613b42575b50165f52600360205260405f205480155f14613b1557505f90565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff81019081116107c05790565b613b5b915060203d60201161054b5761053d81836135e5565b5f613afa565b919082018092116107c057565b6040519060c0820182811067ffffffffffffffff821117613564576040525f60a0836060815260606020820152606060408201528260608201528260808201520152565b60405190613bbf826135c9565b815f81526020613bcd613b6e565b910152565b60405190613bdf82613591565b60606040835f81525f60208201520152565b9190811015613c315760051b810135907ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffec1813603018212156102f4570190565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603260045260245ffd5b9035907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe1813603018212156102f4570180359067ffffffffffffffff82116102f457602001918160051b360383136102f457565b8051821015613c315760209160051b010190565b613ccf82613714565b91613cdd60405193846135e5565b8083527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0613d0a82613714565b01366020850137613d2b613d1d82613714565b6040516080526080516135e5565b80608051527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0613d5a82613714565b015f5b8181106145b3575050613d6f81613714565b92613d7d60405194856135e5565b8184527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0613daa83613714565b015f5b81811061459c5750505f935f5b838110613fa357508415613f9c57848152604051907f57b0bb8000000000000000000000000000000000000000000000000000000000825281602481016020600483015282518091526044820190602060448260051b8501019401915f905b828210613f37575050505080602092038173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa908115610300575f91613f05575b50848103613ec457505f5b848110613e8a575050505050565b80613ebe613ea5613e9d60019486613cb2565b518688613bf1565b613eb183608051613cb2565b5190602081019035614f44565b01613e7c565b613ed99450613ed291613cb2565b5191613bf1565b357f6f83fd8d000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b90506020813d602011613f2f575b81613f20602093836135e5565b810103126102f457515f613e71565b3d9150613f13565b91936020613f8d877fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffbc8394600196989a03018652606060408a51805184528581015186850152015191816040820152019061396e565b96019201920185939192613e19565b5050505050565b613fae818587613bf1565b80355f52600760205260405f206101008201613fd3613fcd8285613c5e565b90614e39565b60c0526001820191600160ff845416613feb816134e0565b14801590614560575b15614041575050907f66d5cafc82bd533182e6c2cf504cd99ef80340277aba252dd61e7f6bc52c5392602060ff6001959454169260405193614035816134e0565b84523592a25b01613dba565b61404c919250614dae565b1561407157509061406c8261406560e0600195016136b9565b90356153ee565b61403b565b61407e9082989398613c5e565b909190614089613bb2565b5081355f52600760205260405f20906140a0613b6e565b9360c05185526140af82613714565b6140bc60405191826135e5565b8281527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe06140e984613714565b0136602083013760208601526140fe82613714565b61410b60405191826135e5565b8281527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe061413884613714565b015f5b81811061454f575050604086015260016080860152614159826152a8565b5f60a052915b8060a051106143ee57505061417390615abb565b606084015280549260405193614188856135c9565b8452602084019181835260a0820151155f146143e45760806003925b6141b260018401948561381e565b0151906004821015610e29576141c95f9284613855565b55546fffffffffffffffffffffffffffffffff8160781c1690816143bb575b50508051608083013560038110156102f4576002149081156143a9575b5015614394576142196101208301836134f7565b9091614223613bd2565b506040517f6f4ce56a0000000000000000000000000000000000000000000000000000000081526040850135600482015260208160248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa908115610300575f91614376575b5084355f52600760205263ffffffff80600160405f20015460181c1691160361434957849260019694926142ec61430a93606061434399519151015190604087013590873530615232565b60408051956142fa87613591565b0135855260208501523691613660565b60408201526143198387613cb2565b526143248286613cb2565b5061433182608051613cb2565b528761433d8287613cb2565b526136e7565b9561403b565b837f6f83fd8d000000000000000000000000000000000000000000000000000000005f523560045260245ffd5b61438e915060203d811161054b5761053d81836135e5565b5f6142a1565b50600192979181602061406c93019035614f44565b905060a081015190515114155f614205565b63ffffffff9060181c165f5260036020526143db60405f20918254613b61565b90555f806141e8565b60806002926141a4565b6143fb60a0518284614df9565b61440b611e8260808301836134f7565b906004602082013510156102f4575f60208201356001036144f657614456838360408b01357f000000000000000000000000000000000000000000000000000000000000000061460d565b156144e85760a0890161446981516136e7565b90525b6102f4576144886020820135611f0460a05160208c0151613cb2565b6144a760408901518361449d60a05183613cb2565b5260a05190613cb2565b506144bb6020611f2d60a05160c051613cb2565b60408201526144cc60a05185613cb2565b526144d960a05184613cb2565b50600160a0510160a05261415f565b611f7b60a05160c051613cb2565b505f6020820135158015614545575b1561451857611fd260a05160c051613cb2565b60808901516004811015610e295760010361446c57505f614540602083013560808b01613812565b61446c565b5082511515614505565b80606060208093860101520161413b565b50614593614570602086016136b9565b61457c60608701613a33565b6145893660808901613778565b9160c05190614b20565b81541415613ff4565b6020906145a7613bd2565b82828901015201613dad565b6020906145be613bb2565b828260805101015201613d5d565b6145d63382614bf5565b156145de5750565b7f84c3f991000000000000000000000000000000000000000000000000000000005f526004523360245260445ffd5b9261461e611e8260a08501856134f7565b9160c0840135801561466c5783614646939495965051602086012084519260408801356154ac565b8335149283614656575b50505090565b6146649350606001356154df565b5f8080614650565b50939092604081013590614680868361547a565b90350361478557835160208114948561469e575b5050505050905090565b602095509573ffffffffffffffffffffffffffffffffffffffff918661471298015190878110614756575b50604051978896879586947f54e795970000000000000000000000000000000000000000000000000000000086526004860152602485015260806044850152608484019061396e565b9060648301520392165afa908115610300575f91614737575b50805f80808080614694565b614750915060203d602011611dcf57611dc181836135e5565b5f61472b565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff90880360031b1b165f6146c9565b50505050505f90565b905f80808093855af13d15614809573d6147a781613626565b906147b560405192836135e5565b81525f60203d92013e5b156147c75750565b73ffffffffffffffffffffffffffffffffffffffff907f53085c6d000000000000000000000000000000000000000000000000000000005f521660045260245ffd5b6147bf565b906148198183615a5f565b5c60d01c90600182018092116107c0576148629179ffffffffffff00000000000000000000000000000000000000006148525f86615a5f565b5c60301c169060d01b1792615a5f565b5d565b9190811015613c315760051b0190565b905f925f9282158015614a97575b614a6b5761489083613714565b61489d60405191826135e5565b8381527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe06148ca85613714565b0136602083013780935f925f5b828110614919575050505061200081116148ee5750565b7fadfe3941000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b73ffffffffffffffffffffffffffffffffffffffff9761493d8285859c989c614865565b355f52600660205260405f20549561498a879073ffffffffffffffffffffffffffffffffffffffff82169163ffffffff8160a01c1691617fff65ffffffffffff8360c01c169260f01c1690565b9391929c909c1615614a3457846149d75750918160196201c13861afc894600197969f5b019a60ff1c0291020101019867ffffffffffffffff6149cd8388613cb2565b91169052016148d7565b9b9063ffffffff808e169116036149fd57918160196201c13861afc894600197966149ae565b614a08848787614865565b357f7d92621b000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b614a3f858888614865565b357f3e2c5f4b000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b827f912ae211000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b5060108311614883565b818102929181159184041417156107c057565b81614abd575050565b73ffffffffffffffffffffffffffffffffffffffff165f526002602052614ae960405f20918254613b61565b9055565b90602080835192838152019201905f5b818110614b0a5750505090565b8251845260209384019390920191600101614afd565b9290614b839273ffffffffffffffffffffffffffffffffffffffff6060614bef947fffffffff0000000000000000000000000000000000000000000000000000000060405197889685602089019b168b5260e06040890152610100880190614aed565b941682860152614b9760808601825161390b565b63ffffffff60208201511660a086015267ffffffffffffffff60408201511660c086015201511660e0830152037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018352826135e5565b51902090565b90815f52600660205273ffffffffffffffffffffffffffffffffffffffff60405f20541673ffffffffffffffffffffffffffffffffffffffff821614918215614c3d57505090565b9091505f525f60205273ffffffffffffffffffffffffffffffffffffffff60405f2091165f5260205260ff60405f20541690565b608882108015614d2f575b613a2657816008116102f4577f49432049424500010000000000000000000000000000000000000000000000007fffffffffffffffff000000000000000000000000000000000000000000000000823516149182614cd957505090565b90915060081015613c3157600801357fc000000000000000000000000000000000000000000000000000000000000000167f80000000000000000000000000000000000000000000000000000000000000001490565b506104888211614c7c565b7f9b779b17422d0df92223018b32b4d1fa46e071723d6817e2486d003becc55f005c614d865760017f9b779b17422d0df92223018b32b4d1fa46e071723d6817e2486d003becc55f005d565b7f3ee5aeb5000000000000000000000000000000000000000000000000000000005f5260045ffd5b67ffffffffffffffff6001614df492015460381c1667ffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001690613b61565b421190565b9190811015613c315760051b810135907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff21813603018212156102f4570190565b919091614e4583613714565b614e5260405191826135e5565b8381527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0614e7f85613714565b0136602083013780935f5b818110614e975750505050565b80614ea56001928487614df9565b35614eb08286613cb2565b5201614e8a565b60243573ffffffffffffffffffffffffffffffffffffffff811681036102f4576064357fffffffff00000000000000000000000000000000000000000000000000000000811681036102f457614f1892614f12366084613778565b92614b20565b90565b92614f3d906060939695929660808601978652602086015260408501906134ea565b1515910152565b91825f52600760205260405f2090602081015191600193600390604081017fffffffff00000000000000000000000000000000000000000000000000000000614f8c82613a33565b1661505b575b5050614fa19060018301613891565b8315615043575b5060a0820151614ffd5751608060608301519201516004811015610e29577f22095fdc0bb18ca6ef4e75ce8e5995addec497a38fa4a3ea5ea85ae3da569bbc93614ff89160405194859485614f1b565b0390a2565b51608060608301519201516004811015610e29577fd17f5bdc0d45f7e4b2cad3ff2c6f7e51ee244429a1049a24dba28bdebdefdaf593614ff89160405194859485614f1b565b6150538251606085015190615326565b90555f614fa8565b6150a091925061506d90969396613a33565b928551602087015191604088015190604051948593602085019889528c60248601526080604486015260a4850190614aed565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc848203016064850152602080865192838152019501905f5b818110615209575050507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc838503016084840152815180855260208501946020808360051b8301019401955f915b8383106151b95750505050506151649250037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018352826135e5565b608061516f836136b9565b9201359263ffffffff841684036102f4575f80949363ffffffff85839650169361519885615b51565b5193f19283156151af57614fa160015b905f614f92565b614fa160026151a8565b9193955091936020806151f5837fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0868b96030187528a5161396e565b980193019301909287959396949296615127565b919395839550602081615221829388979597516134ea565b0194019101918694929593956150d9565b93919290926040519373ffffffffffffffffffffffffffffffffffffffff60208601967fa049e2595b7103b20d47fbe9e8aed585201298e616f850125265cc73d8986f3a8852466040880152166060860152608085015260a084015260c083015260e082015260e08152614bef610100826135e5565b906152b282613714565b6152bf60405191826135e5565b8281527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe06152ed8294613714565b01905f5b8281106152fd57505050565b60209060405161530c81613591565b5f81525f838201525f6040820152828285010152016152f1565b906040519060208201928352604082015260408152614bef6060826135e5565b805f52600660205273ffffffffffffffffffffffffffffffffffffffff60405f20541633036153725750565b7f3651a29c000000000000000000000000000000000000000000000000000000005f526004523360245260445ffd5b92909173ffffffffffffffffffffffffffffffffffffffff90816040519481602087019746895216604087015216606085015216608083015260a082015260a08152614bef60c0826135e5565b9060207fd55cef992a99701283407213871348b0479aa0c096796ad6c7645f9524bc7ace91835f526007825261547160405f20916fffffffffffffffffffffffffffffffff8354935f600182019160047fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff00845416178093555560781c1690614ab4565b604051908152a2565b90604051906020820192835260408201525f60608201525f60808201525f60a082015260a08152614bef60c0826135e5565b9391929092604051936020850195865260408501526060840152608083015260a082015260a08152614bef60c0826135e5565b906060835103615a585760209161558360487f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000193604051958691818301957f4943204942450001000000000000000000000000000000000000000000000000875260288401528051918291018484015e81015f8382015203017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018552846135e5565b817001000000000000000000000000000000006157c26060956156ce60216156d3604051976155b28b8a6135e5565b602389527f61736b0000000000000000000000000000000000000000000000000000000000604060208b019a7f69632d7665746b642d626c7331322d3338312d6962652d686173682d746f2d6d8c5201526156ce6003604051966023602089019c8d5e7f230000000000000000000000000000000000000000000000000000000000000060438901526024885261564a6044896135e5565b8d8c6040519586935f60208601525f60408601525180918486015e83017e30000000000000000000000000000000000000000000000000000000000000838201525f60628201528a518092606383015e01015f8382015203017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018352826135e5565b615bdd565b602061574f816156ce858c60405193849188828401527f010000000000000000000000000000000000000000000000000000000000000060408401528b518091604185015e8201018281015f81525003017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018352826135e5565b98899560405196879418838501527f02000000000000000000000000000000000000000000000000000000000000006040850152518091604185015e8201018281015f81525003017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018352826135e5565b60801c920908908115615a58576040516101006101206157e281846135e5565b8183527fcb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be8260208501946f024aa2b2f08f0a91260805272dc5105186527fc6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb860408201526f13e02b6052719f607dacd3a088274f65878201527f596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e60808201526f0ce5d527727d6e118cc9cdc6da2e351a60a08201527fadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e193548608b8280160c08201526f0606c4a02ea734cc32acd2b02bc28b9960e0820152015260405194826020870194855e818601528085526158f3610140866135e5565b5a60405193838552600e6020860197889487016040525192fa6101003d141615615a2b5760209160e082015161010083015180821715615a1a575b6f0d0088f51cbff34d258dd3db21a5d66b82119182156159ce575b5050156159a65760407fa0000000000000000000000000000000000000000000000000000000000000005b6080840151908160801c8486015160801b171795519060801b1792015190850151149060408501511416920151141690565b60407f8000000000000000000000000000000000000000000000000000000000000000615974565b6f0d0088f51cbff34d258dd3db21a5d66b149150816159f0575b505f80615949565b7fb23ba5c279c2895fb39869507b587b120f55ffff58a9ffffdcff7fffffffd5559150115f6159e8565b505060a082015160c083015161592e565b7fe69f8cb4000000000000000000000000000000000000000000000000000000005f52600e60045260245ffd5b5050505f90565b9073ffffffffffffffffffffffffffffffffffffffff6040519160208301937fab64cc36f846339c5ff6dfb96dd62634c53fe73438c6a7edc3ff1fdb2c6c85618552604084015216606082015260608152614bef6080826135e5565b60405160208101918160408101916020855280518093526020606083019101925f5b818110615b17575050614bef9250037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018352826135e5565b91600191935060606020916040875180518352615b3a85820151868501906134ea565b015160408201520194019101918492939193615add565b5a614e20811115615bd6577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffb1e081019081116107c057603f810290808204603f14901517156107c05760061c5b818110615ba8575050565b7fe8beecb0000000000000000000000000000000000000000000000000000000005f5260045260245260445ffd5b505f615b9d565b5f602091828151910160025afa60203d1416905f519115615bfa57565b7fe69f8cb4000000000000000000000000000000000000000000000000000000005f52600260045260245ffd73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001",
}

// GatewayContract is an auto generated Go binding around an Ethereum contract.
type GatewayContract struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *GatewayContract) GetABI() abi.ABI {
	return c.abi
}

// NewGatewayContract creates a new instance of GatewayContract.
func NewGatewayContract() *GatewayContract {
	parsed, err := GatewayContractMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &GatewayContract{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *GatewayContract) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address registry_, uint64 grace_, uint64 minLifetime_) returns()
func (gatewayContract *GatewayContract) PackConstructor(registry_ common.Address, grace_ uint64, minLifetime_ uint64) []byte {
	enc, err := gatewayContract.abi.Pack("", registry_, grace_, minLifetime_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackAllow is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb9496b62.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function allow(bytes32 handle, address account) returns()
func (gatewayContract *GatewayContract) PackAllow(handle [32]byte, account common.Address) []byte {
	enc, err := gatewayContract.abi.Pack("allow", handle, account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAllow is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb9496b62.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function allow(bytes32 handle, address account) returns()
func (gatewayContract *GatewayContract) TryPackAllow(handle [32]byte, account common.Address) ([]byte, error) {
	return gatewayContract.abi.Pack("allow", handle, account)
}

// PackAllowForDecryption is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x698e7447.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function allowForDecryption(bytes32 handle) returns()
func (gatewayContract *GatewayContract) PackAllowForDecryption(handle [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("allowForDecryption", handle)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAllowForDecryption is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x698e7447.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function allowForDecryption(bytes32 handle) returns()
func (gatewayContract *GatewayContract) TryPackAllowForDecryption(handle [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("allowForDecryption", handle)
}

// PackAllowRead is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x01c346e4.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function allowRead(bytes32 handle, address account, uint64 until) returns()
func (gatewayContract *GatewayContract) PackAllowRead(handle [32]byte, account common.Address, until uint64) []byte {
	enc, err := gatewayContract.abi.Pack("allowRead", handle, account, until)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAllowRead is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x01c346e4.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function allowRead(bytes32 handle, address account, uint64 until) returns()
func (gatewayContract *GatewayContract) TryPackAllowRead(handle [32]byte, account common.Address, until uint64) ([]byte, error) {
	return gatewayContract.abi.Pack("allowRead", handle, account, until)
}

// PackAllowTransient is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3e395cec.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function allowTransient(bytes32 handle, address account) returns()
func (gatewayContract *GatewayContract) PackAllowTransient(handle [32]byte, account common.Address) []byte {
	enc, err := gatewayContract.abi.Pack("allowTransient", handle, account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAllowTransient is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3e395cec.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function allowTransient(bytes32 handle, address account) returns()
func (gatewayContract *GatewayContract) TryPackAllowTransient(handle [32]byte, account common.Address) ([]byte, error) {
	return gatewayContract.abi.Pack("allowTransient", handle, account)
}

// PackAttestationId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x97455348.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function attestationId(uint256 requestId, bytes32 requestDigest, bytes32 keyId, bytes32 outcomesDigest) view returns(bytes32)
func (gatewayContract *GatewayContract) PackAttestationId(requestId *big.Int, requestDigest [32]byte, keyId [32]byte, outcomesDigest [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("attestationId", requestId, requestDigest, keyId, outcomesDigest)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAttestationId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x97455348.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function attestationId(uint256 requestId, bytes32 requestDigest, bytes32 keyId, bytes32 outcomesDigest) view returns(bytes32)
func (gatewayContract *GatewayContract) TryPackAttestationId(requestId *big.Int, requestDigest [32]byte, keyId [32]byte, outcomesDigest [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("attestationId", requestId, requestDigest, keyId, outcomesDigest)
}

// UnpackAttestationId is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x97455348.
//
// Solidity: function attestationId(uint256 requestId, bytes32 requestDigest, bytes32 keyId, bytes32 outcomesDigest) view returns(bytes32)
func (gatewayContract *GatewayContract) UnpackAttestationId(data []byte) ([32]byte, error) {
	out, err := gatewayContract.abi.Unpack("attestationId", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackBumpFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc8b72b7b.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function bumpFee(uint256 requestId) payable returns()
func (gatewayContract *GatewayContract) PackBumpFee(requestId *big.Int) []byte {
	enc, err := gatewayContract.abi.Pack("bumpFee", requestId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBumpFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc8b72b7b.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function bumpFee(uint256 requestId) payable returns()
func (gatewayContract *GatewayContract) TryPackBumpFee(requestId *big.Int) ([]byte, error) {
	return gatewayContract.abi.Pack("bumpFee", requestId)
}

// PackCreditOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x75807250.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function creditOf(address account) view returns(uint256)
func (gatewayContract *GatewayContract) PackCreditOf(account common.Address) []byte {
	enc, err := gatewayContract.abi.Pack("creditOf", account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackCreditOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x75807250.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function creditOf(address account) view returns(uint256)
func (gatewayContract *GatewayContract) TryPackCreditOf(account common.Address) ([]byte, error) {
	return gatewayContract.abi.Pack("creditOf", account)
}

// UnpackCreditOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x75807250.
//
// Solidity: function creditOf(address account) view returns(uint256)
func (gatewayContract *GatewayContract) UnpackCreditOf(data []byte) (*big.Int, error) {
	out, err := gatewayContract.abi.Unpack("creditOf", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackDraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6bd59ae9.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function draw(address owner, bytes32 salt, bytes32 keyId) returns(bytes32)
func (gatewayContract *GatewayContract) PackDraw(owner common.Address, salt [32]byte, keyId [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("draw", owner, salt, keyId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6bd59ae9.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function draw(address owner, bytes32 salt, bytes32 keyId) returns(bytes32)
func (gatewayContract *GatewayContract) TryPackDraw(owner common.Address, salt [32]byte, keyId [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("draw", owner, salt, keyId)
}

// UnpackDraw is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x6bd59ae9.
//
// Solidity: function draw(address owner, bytes32 salt, bytes32 keyId) returns(bytes32)
func (gatewayContract *GatewayContract) UnpackDraw(data []byte) ([32]byte, error) {
	out, err := gatewayContract.abi.Unpack("draw", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackEstimateFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xddf51330.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function estimateFee(bytes32[] handles, (uint8,uint32,uint64,address) options) view returns(uint256 price)
func (gatewayContract *GatewayContract) PackEstimateFee(handles [][32]byte, options Options) []byte {
	enc, err := gatewayContract.abi.Pack("estimateFee", handles, options)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackEstimateFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xddf51330.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function estimateFee(bytes32[] handles, (uint8,uint32,uint64,address) options) view returns(uint256 price)
func (gatewayContract *GatewayContract) TryPackEstimateFee(handles [][32]byte, options Options) ([]byte, error) {
	return gatewayContract.abi.Pack("estimateFee", handles, options)
}

// UnpackEstimateFee is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xddf51330.
//
// Solidity: function estimateFee(bytes32[] handles, (uint8,uint32,uint64,address) options) view returns(uint256 price)
func (gatewayContract *GatewayContract) UnpackEstimateFee(data []byte) (*big.Int, error) {
	out, err := gatewayContract.abi.Unpack("estimateFee", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackExpire is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd8c8777b.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function expire(uint256 requestId, (address,bytes32,bytes4,(uint8,uint32,uint64,address)) request, bytes32[] handles) returns()
func (gatewayContract *GatewayContract) PackExpire(requestId *big.Int, request Request, handles [][32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("expire", requestId, request, handles)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackExpire is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd8c8777b.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function expire(uint256 requestId, (address,bytes32,bytes4,(uint8,uint32,uint64,address)) request, bytes32[] handles) returns()
func (gatewayContract *GatewayContract) TryPackExpire(requestId *big.Int, request Request, handles [][32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("expire", requestId, request, handles)
}

// PackFeesOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd71e4dcc.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function feesOf(bytes32 keyId) view returns(uint256)
func (gatewayContract *GatewayContract) PackFeesOf(keyId [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("feesOf", keyId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackFeesOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd71e4dcc.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function feesOf(bytes32 keyId) view returns(uint256)
func (gatewayContract *GatewayContract) TryPackFeesOf(keyId [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("feesOf", keyId)
}

// UnpackFeesOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xd71e4dcc.
//
// Solidity: function feesOf(bytes32 keyId) view returns(uint256)
func (gatewayContract *GatewayContract) UnpackFeesOf(data []byte) (*big.Int, error) {
	out, err := gatewayContract.abi.Unpack("feesOf", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackGrace is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1eefddb1.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function grace() view returns(uint64)
func (gatewayContract *GatewayContract) PackGrace() []byte {
	enc, err := gatewayContract.abi.Pack("grace")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGrace is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1eefddb1.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function grace() view returns(uint64)
func (gatewayContract *GatewayContract) TryPackGrace() ([]byte, error) {
	return gatewayContract.abi.Pack("grace")
}

// UnpackGrace is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x1eefddb1.
//
// Solidity: function grace() view returns(uint64)
func (gatewayContract *GatewayContract) UnpackGrace(data []byte) (uint64, error) {
	out, err := gatewayContract.abi.Unpack("grace", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackHandleOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0c1a880a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function handleOf(bytes32 inputId) view returns(bytes32)
func (gatewayContract *GatewayContract) PackHandleOf(inputId [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("handleOf", inputId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackHandleOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0c1a880a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function handleOf(bytes32 inputId) view returns(bytes32)
func (gatewayContract *GatewayContract) TryPackHandleOf(inputId [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("handleOf", inputId)
}

// UnpackHandleOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x0c1a880a.
//
// Solidity: function handleOf(bytes32 inputId) view returns(bytes32)
func (gatewayContract *GatewayContract) UnpackHandleOf(data []byte) ([32]byte, error) {
	out, err := gatewayContract.abi.Unpack("handleOf", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackInfoOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xffbda1c3.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function infoOf(bytes32 handle) view returns(address, bytes32, uint64, uint256)
func (gatewayContract *GatewayContract) PackInfoOf(handle [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("infoOf", handle)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackInfoOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xffbda1c3.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function infoOf(bytes32 handle) view returns(address, bytes32, uint64, uint256)
func (gatewayContract *GatewayContract) TryPackInfoOf(handle [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("infoOf", handle)
}

// InfoOfOutput serves as a container for the return parameters of contract
// method InfoOf.
type InfoOfOutput struct {
	Arg0 common.Address
	Arg1 [32]byte
	Arg2 uint64
	Arg3 *big.Int
}

// UnpackInfoOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xffbda1c3.
//
// Solidity: function infoOf(bytes32 handle) view returns(address, bytes32, uint64, uint256)
func (gatewayContract *GatewayContract) UnpackInfoOf(data []byte) (InfoOfOutput, error) {
	out, err := gatewayContract.abi.Unpack("infoOf", data)
	outstruct := new(InfoOfOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.Arg0 = *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	outstruct.Arg1 = *abi.ConvertType(out[1], new([32]byte)).(*[32]byte)
	outstruct.Arg2 = *abi.ConvertType(out[2], new(uint64)).(*uint64)
	outstruct.Arg3 = abi.ConvertType(out[3], new(big.Int)).(*big.Int)
	return *outstruct, nil
}

// PackInputIdOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xaa68d774.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function inputIdOf(address app, address owner, bytes32 salt) view returns(bytes32)
func (gatewayContract *GatewayContract) PackInputIdOf(app common.Address, owner common.Address, salt [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("inputIdOf", app, owner, salt)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackInputIdOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xaa68d774.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function inputIdOf(address app, address owner, bytes32 salt) view returns(bytes32)
func (gatewayContract *GatewayContract) TryPackInputIdOf(app common.Address, owner common.Address, salt [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("inputIdOf", app, owner, salt)
}

// UnpackInputIdOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xaa68d774.
//
// Solidity: function inputIdOf(address app, address owner, bytes32 salt) view returns(bytes32)
func (gatewayContract *GatewayContract) UnpackInputIdOf(data []byte) ([32]byte, error) {
	out, err := gatewayContract.abi.Unpack("inputIdOf", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackIsAllowed is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x82027b6d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function isAllowed(bytes32 handle, address account) view returns(bool)
func (gatewayContract *GatewayContract) PackIsAllowed(handle [32]byte, account common.Address) []byte {
	enc, err := gatewayContract.abi.Pack("isAllowed", handle, account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackIsAllowed is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x82027b6d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function isAllowed(bytes32 handle, address account) view returns(bool)
func (gatewayContract *GatewayContract) TryPackIsAllowed(handle [32]byte, account common.Address) ([]byte, error) {
	return gatewayContract.abi.Pack("isAllowed", handle, account)
}

// UnpackIsAllowed is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x82027b6d.
//
// Solidity: function isAllowed(bytes32 handle, address account) view returns(bool)
func (gatewayContract *GatewayContract) UnpackIsAllowed(data []byte) (bool, error) {
	out, err := gatewayContract.abi.Unpack("isAllowed", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackIsAllowedForDecryption is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc0d02943.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function isAllowedForDecryption(bytes32 handle) view returns(bool)
func (gatewayContract *GatewayContract) PackIsAllowedForDecryption(handle [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("isAllowedForDecryption", handle)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackIsAllowedForDecryption is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc0d02943.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function isAllowedForDecryption(bytes32 handle) view returns(bool)
func (gatewayContract *GatewayContract) TryPackIsAllowedForDecryption(handle [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("isAllowedForDecryption", handle)
}

// UnpackIsAllowedForDecryption is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xc0d02943.
//
// Solidity: function isAllowedForDecryption(bytes32 handle) view returns(bool)
func (gatewayContract *GatewayContract) UnpackIsAllowedForDecryption(data []byte) (bool, error) {
	out, err := gatewayContract.abi.Unpack("isAllowedForDecryption", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackMinLifetime is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x4d8b3165.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function minLifetime() view returns(uint64)
func (gatewayContract *GatewayContract) PackMinLifetime() []byte {
	enc, err := gatewayContract.abi.Pack("minLifetime")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackMinLifetime is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x4d8b3165.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function minLifetime() view returns(uint64)
func (gatewayContract *GatewayContract) TryPackMinLifetime() ([]byte, error) {
	return gatewayContract.abi.Pack("minLifetime")
}

// UnpackMinLifetime is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x4d8b3165.
//
// Solidity: function minLifetime() view returns(uint64)
func (gatewayContract *GatewayContract) UnpackMinLifetime(data []byte) (uint64, error) {
	out, err := gatewayContract.abi.Unpack("minLifetime", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackReadableUntil is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x4979bcdf.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function readableUntil(bytes32 handle, address account) view returns(uint64)
func (gatewayContract *GatewayContract) PackReadableUntil(handle [32]byte, account common.Address) []byte {
	enc, err := gatewayContract.abi.Pack("readableUntil", handle, account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackReadableUntil is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x4979bcdf.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function readableUntil(bytes32 handle, address account) view returns(uint64)
func (gatewayContract *GatewayContract) TryPackReadableUntil(handle [32]byte, account common.Address) ([]byte, error) {
	return gatewayContract.abi.Pack("readableUntil", handle, account)
}

// UnpackReadableUntil is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x4979bcdf.
//
// Solidity: function readableUntil(bytes32 handle, address account) view returns(uint64)
func (gatewayContract *GatewayContract) UnpackReadableUntil(data []byte) (uint64, error) {
	out, err := gatewayContract.abi.Unpack("readableUntil", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackRegister is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6e62937f.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function register(address owner, bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (gatewayContract *GatewayContract) PackRegister(owner common.Address, salt [32]byte, keyId [32]byte, ciphertext []byte) []byte {
	enc, err := gatewayContract.abi.Pack("register", owner, salt, keyId, ciphertext)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRegister is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6e62937f.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function register(address owner, bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (gatewayContract *GatewayContract) TryPackRegister(owner common.Address, salt [32]byte, keyId [32]byte, ciphertext []byte) ([]byte, error) {
	return gatewayContract.abi.Pack("register", owner, salt, keyId, ciphertext)
}

// UnpackRegister is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x6e62937f.
//
// Solidity: function register(address owner, bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (gatewayContract *GatewayContract) UnpackRegister(data []byte) ([32]byte, error) {
	out, err := gatewayContract.abi.Unpack("register", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackRegistry is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7b103999.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function registry() view returns(address)
func (gatewayContract *GatewayContract) PackRegistry() []byte {
	enc, err := gatewayContract.abi.Pack("registry")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRegistry is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7b103999.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function registry() view returns(address)
func (gatewayContract *GatewayContract) TryPackRegistry() ([]byte, error) {
	return gatewayContract.abi.Pack("registry")
}

// UnpackRegistry is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x7b103999.
//
// Solidity: function registry() view returns(address)
func (gatewayContract *GatewayContract) UnpackRegistry(data []byte) (common.Address, error) {
	out, err := gatewayContract.abi.Unpack("registry", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackRequestCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x5badbe4c.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function requestCount() view returns(uint256)
func (gatewayContract *GatewayContract) PackRequestCount() []byte {
	enc, err := gatewayContract.abi.Pack("requestCount")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRequestCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x5badbe4c.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function requestCount() view returns(uint256)
func (gatewayContract *GatewayContract) TryPackRequestCount() ([]byte, error) {
	return gatewayContract.abi.Pack("requestCount")
}

// UnpackRequestCount is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x5badbe4c.
//
// Solidity: function requestCount() view returns(uint256)
func (gatewayContract *GatewayContract) UnpackRequestCount(data []byte) (*big.Int, error) {
	out, err := gatewayContract.abi.Unpack("requestCount", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackRequestDecryption is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x41ba06cc.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function requestDecryption(bytes32[] handles, bytes4 selector, (uint8,uint32,uint64,address) options) payable returns(uint256 requestId)
func (gatewayContract *GatewayContract) PackRequestDecryption(handles [][32]byte, selector [4]byte, options Options) []byte {
	enc, err := gatewayContract.abi.Pack("requestDecryption", handles, selector, options)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRequestDecryption is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x41ba06cc.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function requestDecryption(bytes32[] handles, bytes4 selector, (uint8,uint32,uint64,address) options) payable returns(uint256 requestId)
func (gatewayContract *GatewayContract) TryPackRequestDecryption(handles [][32]byte, selector [4]byte, options Options) ([]byte, error) {
	return gatewayContract.abi.Pack("requestDecryption", handles, selector, options)
}

// UnpackRequestDecryption is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x41ba06cc.
//
// Solidity: function requestDecryption(bytes32[] handles, bytes4 selector, (uint8,uint32,uint64,address) options) payable returns(uint256 requestId)
func (gatewayContract *GatewayContract) UnpackRequestDecryption(data []byte) (*big.Int, error) {
	out, err := gatewayContract.abi.Unpack("requestDecryption", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackRetryCallback is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x9ac2b519.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function retryCallback(uint256 requestId, (address,bytes32,bytes4,(uint8,uint32,uint64,address)) request, bytes32[] handles, uint8[] statuses, bytes[] plaintexts) returns()
func (gatewayContract *GatewayContract) PackRetryCallback(requestId *big.Int, request Request, handles [][32]byte, statuses []uint8, plaintexts [][]byte) []byte {
	enc, err := gatewayContract.abi.Pack("retryCallback", requestId, request, handles, statuses, plaintexts)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRetryCallback is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x9ac2b519.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function retryCallback(uint256 requestId, (address,bytes32,bytes4,(uint8,uint32,uint64,address)) request, bytes32[] handles, uint8[] statuses, bytes[] plaintexts) returns()
func (gatewayContract *GatewayContract) TryPackRetryCallback(requestId *big.Int, request Request, handles [][32]byte, statuses []uint8, plaintexts [][]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("retryCallback", requestId, request, handles, statuses, plaintexts)
}

// PackRevoke is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xefd8871a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function revoke(bytes32 handle, address account) returns()
func (gatewayContract *GatewayContract) PackRevoke(handle [32]byte, account common.Address) []byte {
	enc, err := gatewayContract.abi.Pack("revoke", handle, account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRevoke is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xefd8871a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function revoke(bytes32 handle, address account) returns()
func (gatewayContract *GatewayContract) TryPackRevoke(handle [32]byte, account common.Address) ([]byte, error) {
	return gatewayContract.abi.Pack("revoke", handle, account)
}

// PackRevokeForDecryption is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa4188cac.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function revokeForDecryption(bytes32 handle) returns()
func (gatewayContract *GatewayContract) PackRevokeForDecryption(handle [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("revokeForDecryption", handle)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRevokeForDecryption is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa4188cac.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function revokeForDecryption(bytes32 handle) returns()
func (gatewayContract *GatewayContract) TryPackRevokeForDecryption(handle [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("revokeForDecryption", handle)
}

// PackRevokeTransient is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x9692a0ea.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function revokeTransient(bytes32 handle, address account) returns()
func (gatewayContract *GatewayContract) PackRevokeTransient(handle [32]byte, account common.Address) []byte {
	enc, err := gatewayContract.abi.Pack("revokeTransient", handle, account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRevokeTransient is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x9692a0ea.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function revokeTransient(bytes32 handle, address account) returns()
func (gatewayContract *GatewayContract) TryPackRevokeTransient(handle [32]byte, account common.Address) ([]byte, error) {
	return gatewayContract.abi.Pack("revokeTransient", handle, account)
}

// PackSettle is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x799719fe.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function settle(uint256 requestId, (address,bytes32,bytes4,(uint8,uint32,uint64,address)) request, (bytes32,uint8,bytes32,bytes32,bytes,bytes,bytes32)[] outcomes, bytes attestation) returns()
func (gatewayContract *GatewayContract) PackSettle(requestId *big.Int, request Request, outcomes []Outcome, attestation []byte) []byte {
	enc, err := gatewayContract.abi.Pack("settle", requestId, request, outcomes, attestation)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSettle is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x799719fe.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function settle(uint256 requestId, (address,bytes32,bytes4,(uint8,uint32,uint64,address)) request, (bytes32,uint8,bytes32,bytes32,bytes,bytes,bytes32)[] outcomes, bytes attestation) returns()
func (gatewayContract *GatewayContract) TryPackSettle(requestId *big.Int, request Request, outcomes []Outcome, attestation []byte) ([]byte, error) {
	return gatewayContract.abi.Pack("settle", requestId, request, outcomes, attestation)
}

// PackSettleMany is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd969631e.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function settleMany((uint256,(address,bytes32,bytes4,(uint8,uint32,uint64,address)),(bytes32,uint8,bytes32,bytes32,bytes,bytes,bytes32)[],bytes)[] settlements) returns()
func (gatewayContract *GatewayContract) PackSettleMany(settlements []Settlement) []byte {
	enc, err := gatewayContract.abi.Pack("settleMany", settlements)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSettleMany is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd969631e.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function settleMany((uint256,(address,bytes32,bytes4,(uint8,uint32,uint64,address)),(bytes32,uint8,bytes32,bytes32,bytes,bytes,bytes32)[],bytes)[] settlements) returns()
func (gatewayContract *GatewayContract) TryPackSettleMany(settlements []Settlement) ([]byte, error) {
	return gatewayContract.abi.Pack("settleMany", settlements)
}

// PackStatusOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xad35efd4.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function statusOf(uint256 requestId) view returns(uint8, uint8, uint8, uint64, uint256)
func (gatewayContract *GatewayContract) PackStatusOf(requestId *big.Int) []byte {
	enc, err := gatewayContract.abi.Pack("statusOf", requestId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackStatusOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xad35efd4.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function statusOf(uint256 requestId) view returns(uint8, uint8, uint8, uint64, uint256)
func (gatewayContract *GatewayContract) TryPackStatusOf(requestId *big.Int) ([]byte, error) {
	return gatewayContract.abi.Pack("statusOf", requestId)
}

// StatusOfOutput serves as a container for the return parameters of contract
// method StatusOf.
type StatusOfOutput struct {
	Arg0 uint8
	Arg1 uint8
	Arg2 uint8
	Arg3 uint64
	Arg4 *big.Int
}

// UnpackStatusOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xad35efd4.
//
// Solidity: function statusOf(uint256 requestId) view returns(uint8, uint8, uint8, uint64, uint256)
func (gatewayContract *GatewayContract) UnpackStatusOf(data []byte) (StatusOfOutput, error) {
	out, err := gatewayContract.abi.Unpack("statusOf", data)
	outstruct := new(StatusOfOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.Arg0 = *abi.ConvertType(out[0], new(uint8)).(*uint8)
	outstruct.Arg1 = *abi.ConvertType(out[1], new(uint8)).(*uint8)
	outstruct.Arg2 = *abi.ConvertType(out[2], new(uint8)).(*uint8)
	outstruct.Arg3 = *abi.ConvertType(out[3], new(uint64)).(*uint64)
	outstruct.Arg4 = abi.ConvertType(out[4], new(big.Int)).(*big.Int)
	return *outstruct, nil
}

// PackVerifyOpening is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x087fa375.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function verifyOpening(bytes32 keyId, (bytes32,uint8,bytes32,bytes32,bytes,bytes,bytes32) outcome) view returns(bool)
func (gatewayContract *GatewayContract) PackVerifyOpening(keyId [32]byte, outcome Outcome) []byte {
	enc, err := gatewayContract.abi.Pack("verifyOpening", keyId, outcome)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackVerifyOpening is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x087fa375.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function verifyOpening(bytes32 keyId, (bytes32,uint8,bytes32,bytes32,bytes,bytes,bytes32) outcome) view returns(bool)
func (gatewayContract *GatewayContract) TryPackVerifyOpening(keyId [32]byte, outcome Outcome) ([]byte, error) {
	return gatewayContract.abi.Pack("verifyOpening", keyId, outcome)
}

// UnpackVerifyOpening is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x087fa375.
//
// Solidity: function verifyOpening(bytes32 keyId, (bytes32,uint8,bytes32,bytes32,bytes,bytes,bytes32) outcome) view returns(bool)
func (gatewayContract *GatewayContract) UnpackVerifyOpening(data []byte) (bool, error) {
	out, err := gatewayContract.abi.Unpack("verifyOpening", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackVersion is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x54fd4d50.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function version() view returns(uint256)
func (gatewayContract *GatewayContract) PackVersion() []byte {
	enc, err := gatewayContract.abi.Pack("version")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackVersion is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x54fd4d50.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function version() view returns(uint256)
func (gatewayContract *GatewayContract) TryPackVersion() ([]byte, error) {
	return gatewayContract.abi.Pack("version")
}

// UnpackVersion is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x54fd4d50.
//
// Solidity: function version() view returns(uint256)
func (gatewayContract *GatewayContract) UnpackVersion(data []byte) (*big.Int, error) {
	out, err := gatewayContract.abi.Unpack("version", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3ccfd60b.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function withdraw() returns()
func (gatewayContract *GatewayContract) PackWithdraw() []byte {
	enc, err := gatewayContract.abi.Pack("withdraw")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3ccfd60b.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function withdraw() returns()
func (gatewayContract *GatewayContract) TryPackWithdraw() ([]byte, error) {
	return gatewayContract.abi.Pack("withdraw")
}

// PackWithdrawFees is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xebb71194.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function withdrawFees(bytes32 keyId) returns()
func (gatewayContract *GatewayContract) PackWithdrawFees(keyId [32]byte) []byte {
	enc, err := gatewayContract.abi.Pack("withdrawFees", keyId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWithdrawFees is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xebb71194.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function withdrawFees(bytes32 keyId) returns()
func (gatewayContract *GatewayContract) TryPackWithdrawFees(keyId [32]byte) ([]byte, error) {
	return gatewayContract.abi.Pack("withdrawFees", keyId)
}

// GatewayContractAllowed represents a Allowed event raised by the GatewayContract contract.
type GatewayContractAllowed struct {
	Handle  [32]byte
	Caller  common.Address
	Account common.Address
	Raw     *types.Log // Blockchain specific contextual infos
}

const GatewayContractAllowedEventName = "Allowed"

// ContractEventName returns the user-defined event name.
func (GatewayContractAllowed) ContractEventName() string {
	return GatewayContractAllowedEventName
}

// UnpackAllowedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Allowed(bytes32 indexed handle, address indexed caller, address indexed account)
func (gatewayContract *GatewayContract) UnpackAllowedEvent(log *types.Log) (*GatewayContractAllowed, error) {
	event := "Allowed"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractAllowed)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractAllowedForDecryption represents a AllowedForDecryption event raised by the GatewayContract contract.
type GatewayContractAllowedForDecryption struct {
	Handle [32]byte
	Caller common.Address
	Raw    *types.Log // Blockchain specific contextual infos
}

const GatewayContractAllowedForDecryptionEventName = "AllowedForDecryption"

// ContractEventName returns the user-defined event name.
func (GatewayContractAllowedForDecryption) ContractEventName() string {
	return GatewayContractAllowedForDecryptionEventName
}

// UnpackAllowedForDecryptionEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AllowedForDecryption(bytes32 indexed handle, address indexed caller)
func (gatewayContract *GatewayContract) UnpackAllowedForDecryptionEvent(log *types.Log) (*GatewayContractAllowedForDecryption, error) {
	event := "AllowedForDecryption"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractAllowedForDecryption)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractAllowedToRead represents a AllowedToRead event raised by the GatewayContract contract.
type GatewayContractAllowedToRead struct {
	Handle  [32]byte
	Caller  common.Address
	Account common.Address
	Until   uint64
	Raw     *types.Log // Blockchain specific contextual infos
}

const GatewayContractAllowedToReadEventName = "AllowedToRead"

// ContractEventName returns the user-defined event name.
func (GatewayContractAllowedToRead) ContractEventName() string {
	return GatewayContractAllowedToReadEventName
}

// UnpackAllowedToReadEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AllowedToRead(bytes32 indexed handle, address indexed caller, address indexed account, uint64 until)
func (gatewayContract *GatewayContract) UnpackAllowedToReadEvent(log *types.Log) (*GatewayContractAllowedToRead, error) {
	event := "AllowedToRead"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractAllowedToRead)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractCallbackRetried represents a CallbackRetried event raised by the GatewayContract contract.
type GatewayContractCallbackRetried struct {
	RequestId *big.Int
	Raw       *types.Log // Blockchain specific contextual infos
}

const GatewayContractCallbackRetriedEventName = "CallbackRetried"

// ContractEventName returns the user-defined event name.
func (GatewayContractCallbackRetried) ContractEventName() string {
	return GatewayContractCallbackRetriedEventName
}

// UnpackCallbackRetriedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event CallbackRetried(uint256 indexed requestId)
func (gatewayContract *GatewayContract) UnpackCallbackRetriedEvent(log *types.Log) (*GatewayContractCallbackRetried, error) {
	event := "CallbackRetried"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractCallbackRetried)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractCiphertextRegistered represents a CiphertextRegistered event raised by the GatewayContract contract.
type GatewayContractCiphertextRegistered struct {
	Handle     [32]byte
	App        common.Address
	Owner      common.Address
	InputId    [32]byte
	Salt       [32]byte
	KeyId      [32]byte
	Ciphertext []byte
	Raw        *types.Log // Blockchain specific contextual infos
}

const GatewayContractCiphertextRegisteredEventName = "CiphertextRegistered"

// ContractEventName returns the user-defined event name.
func (GatewayContractCiphertextRegistered) ContractEventName() string {
	return GatewayContractCiphertextRegisteredEventName
}

// UnpackCiphertextRegisteredEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event CiphertextRegistered(bytes32 indexed handle, address indexed app, address indexed owner, bytes32 inputId, bytes32 salt, bytes32 keyId, bytes ciphertext)
func (gatewayContract *GatewayContract) UnpackCiphertextRegisteredEvent(log *types.Log) (*GatewayContractCiphertextRegistered, error) {
	event := "CiphertextRegistered"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractCiphertextRegistered)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractDecryptionExpired represents a DecryptionExpired event raised by the GatewayContract contract.
type GatewayContractDecryptionExpired struct {
	RequestId     *big.Int
	RequestDigest [32]byte
	Raw           *types.Log // Blockchain specific contextual infos
}

const GatewayContractDecryptionExpiredEventName = "DecryptionExpired"

// ContractEventName returns the user-defined event name.
func (GatewayContractDecryptionExpired) ContractEventName() string {
	return GatewayContractDecryptionExpiredEventName
}

// UnpackDecryptionExpiredEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event DecryptionExpired(uint256 indexed requestId, bytes32 requestDigest)
func (gatewayContract *GatewayContract) UnpackDecryptionExpiredEvent(log *types.Log) (*GatewayContractDecryptionExpired, error) {
	event := "DecryptionExpired"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractDecryptionExpired)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractDecryptionFulfilled represents a DecryptionFulfilled event raised by the GatewayContract contract.
type GatewayContractDecryptionFulfilled struct {
	RequestId         *big.Int
	RequestDigest     [32]byte
	OutcomesDigest    [32]byte
	Reason            uint8
	CallbackSucceeded bool
	Raw               *types.Log // Blockchain specific contextual infos
}

const GatewayContractDecryptionFulfilledEventName = "DecryptionFulfilled"

// ContractEventName returns the user-defined event name.
func (GatewayContractDecryptionFulfilled) ContractEventName() string {
	return GatewayContractDecryptionFulfilledEventName
}

// UnpackDecryptionFulfilledEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event DecryptionFulfilled(uint256 indexed requestId, bytes32 requestDigest, bytes32 outcomesDigest, uint8 reason, bool callbackSucceeded)
func (gatewayContract *GatewayContract) UnpackDecryptionFulfilledEvent(log *types.Log) (*GatewayContractDecryptionFulfilled, error) {
	event := "DecryptionFulfilled"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractDecryptionFulfilled)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractDecryptionRejected represents a DecryptionRejected event raised by the GatewayContract contract.
type GatewayContractDecryptionRejected struct {
	RequestId         *big.Int
	RequestDigest     [32]byte
	OutcomesDigest    [32]byte
	Reason            uint8
	CallbackSucceeded bool
	Raw               *types.Log // Blockchain specific contextual infos
}

const GatewayContractDecryptionRejectedEventName = "DecryptionRejected"

// ContractEventName returns the user-defined event name.
func (GatewayContractDecryptionRejected) ContractEventName() string {
	return GatewayContractDecryptionRejectedEventName
}

// UnpackDecryptionRejectedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event DecryptionRejected(uint256 indexed requestId, bytes32 requestDigest, bytes32 outcomesDigest, uint8 reason, bool callbackSucceeded)
func (gatewayContract *GatewayContract) UnpackDecryptionRejectedEvent(log *types.Log) (*GatewayContractDecryptionRejected, error) {
	event := "DecryptionRejected"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractDecryptionRejected)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractDecryptionRequested represents a DecryptionRequested event raised by the GatewayContract contract.
type GatewayContractDecryptionRequested struct {
	RequestId     *big.Int
	App           common.Address
	KeyId         [32]byte
	RequestDigest [32]byte
	Handles       [][32]byte
	RegisteredAt  []uint64
	Selector      [4]byte
	Options       Options
	Fee           *big.Int
	Raw           *types.Log // Blockchain specific contextual infos
}

const GatewayContractDecryptionRequestedEventName = "DecryptionRequested"

// ContractEventName returns the user-defined event name.
func (GatewayContractDecryptionRequested) ContractEventName() string {
	return GatewayContractDecryptionRequestedEventName
}

// UnpackDecryptionRequestedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event DecryptionRequested(uint256 indexed requestId, address indexed app, bytes32 indexed keyId, bytes32 requestDigest, bytes32[] handles, uint64[] registeredAt, bytes4 selector, (uint8,uint32,uint64,address) options, uint256 fee)
func (gatewayContract *GatewayContract) UnpackDecryptionRequestedEvent(log *types.Log) (*GatewayContractDecryptionRequested, error) {
	event := "DecryptionRequested"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractDecryptionRequested)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractFeeBumped represents a FeeBumped event raised by the GatewayContract contract.
type GatewayContractFeeBumped struct {
	RequestId *big.Int
	Fee       *big.Int
	Raw       *types.Log // Blockchain specific contextual infos
}

const GatewayContractFeeBumpedEventName = "FeeBumped"

// ContractEventName returns the user-defined event name.
func (GatewayContractFeeBumped) ContractEventName() string {
	return GatewayContractFeeBumpedEventName
}

// UnpackFeeBumpedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event FeeBumped(uint256 indexed requestId, uint256 fee)
func (gatewayContract *GatewayContract) UnpackFeeBumpedEvent(log *types.Log) (*GatewayContractFeeBumped, error) {
	event := "FeeBumped"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractFeeBumped)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractFeesWithdrawn represents a FeesWithdrawn event raised by the GatewayContract contract.
type GatewayContractFeesWithdrawn struct {
	KeyId    [32]byte
	Treasury common.Address
	Amount   *big.Int
	Raw      *types.Log // Blockchain specific contextual infos
}

const GatewayContractFeesWithdrawnEventName = "FeesWithdrawn"

// ContractEventName returns the user-defined event name.
func (GatewayContractFeesWithdrawn) ContractEventName() string {
	return GatewayContractFeesWithdrawnEventName
}

// UnpackFeesWithdrawnEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event FeesWithdrawn(bytes32 indexed keyId, address indexed treasury, uint256 amount)
func (gatewayContract *GatewayContract) UnpackFeesWithdrawnEvent(log *types.Log) (*GatewayContractFeesWithdrawn, error) {
	event := "FeesWithdrawn"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractFeesWithdrawn)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractRevoked represents a Revoked event raised by the GatewayContract contract.
type GatewayContractRevoked struct {
	Handle  [32]byte
	Caller  common.Address
	Account common.Address
	Raw     *types.Log // Blockchain specific contextual infos
}

const GatewayContractRevokedEventName = "Revoked"

// ContractEventName returns the user-defined event name.
func (GatewayContractRevoked) ContractEventName() string {
	return GatewayContractRevokedEventName
}

// UnpackRevokedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Revoked(bytes32 indexed handle, address indexed caller, address indexed account)
func (gatewayContract *GatewayContract) UnpackRevokedEvent(log *types.Log) (*GatewayContractRevoked, error) {
	event := "Revoked"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractRevoked)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractRevokedForDecryption represents a RevokedForDecryption event raised by the GatewayContract contract.
type GatewayContractRevokedForDecryption struct {
	Handle [32]byte
	Caller common.Address
	Raw    *types.Log // Blockchain specific contextual infos
}

const GatewayContractRevokedForDecryptionEventName = "RevokedForDecryption"

// ContractEventName returns the user-defined event name.
func (GatewayContractRevokedForDecryption) ContractEventName() string {
	return GatewayContractRevokedForDecryptionEventName
}

// UnpackRevokedForDecryptionEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event RevokedForDecryption(bytes32 indexed handle, address indexed caller)
func (gatewayContract *GatewayContract) UnpackRevokedForDecryptionEvent(log *types.Log) (*GatewayContractRevokedForDecryption, error) {
	event := "RevokedForDecryption"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractRevokedForDecryption)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractSettlementSkipped represents a SettlementSkipped event raised by the GatewayContract contract.
type GatewayContractSettlementSkipped struct {
	RequestId *big.Int
	State     uint8
	Raw       *types.Log // Blockchain specific contextual infos
}

const GatewayContractSettlementSkippedEventName = "SettlementSkipped"

// ContractEventName returns the user-defined event name.
func (GatewayContractSettlementSkipped) ContractEventName() string {
	return GatewayContractSettlementSkippedEventName
}

// UnpackSettlementSkippedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event SettlementSkipped(uint256 indexed requestId, uint8 state)
func (gatewayContract *GatewayContract) UnpackSettlementSkippedEvent(log *types.Log) (*GatewayContractSettlementSkipped, error) {
	event := "SettlementSkipped"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractSettlementSkipped)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// GatewayContractWithdrawn represents a Withdrawn event raised by the GatewayContract contract.
type GatewayContractWithdrawn struct {
	Account common.Address
	Amount  *big.Int
	Raw     *types.Log // Blockchain specific contextual infos
}

const GatewayContractWithdrawnEventName = "Withdrawn"

// ContractEventName returns the user-defined event name.
func (GatewayContractWithdrawn) ContractEventName() string {
	return GatewayContractWithdrawnEventName
}

// UnpackWithdrawnEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Withdrawn(address indexed account, uint256 amount)
func (gatewayContract *GatewayContract) UnpackWithdrawnEvent(log *types.Log) (*GatewayContractWithdrawn, error) {
	event := "Withdrawn"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != gatewayContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(GatewayContractWithdrawn)
	if len(log.Data) > 0 {
		if err := gatewayContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range gatewayContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (gatewayContract *GatewayContract) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayAclDenied"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayAclDeniedError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayAlreadyDrawn"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayAlreadyDrawnError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayAlreadyRegistered"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayAlreadyRegisteredError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayAttestationInvalid"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayAttestationInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayCallbackFailed"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayCallbackFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayCallbackGasInvalid"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayCallbackGasInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayCallbackGasMissing"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayCallbackGasMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayChainUnfit"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayChainUnfitError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayExpiryInvalid"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayExpiryInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayHandleCount"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayHandleCountError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayLifetimeInvalid"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayLifetimeInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayMalformedCiphertext"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayMalformedCiphertextError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayMixedKeys"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayMixedKeysError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayNotAllowed"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayNotAllowedError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayNotPending"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayNotPendingError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayNotRegistrant"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayNotRegistrantError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayNothingToRetry"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayNothingToRetryError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayNothingToWithdraw"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayNothingToWithdrawError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayOpeningInvalid"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayOpeningInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayOutcomeInvalid"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayOutcomeInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayPrecompileFailed"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayPrecompileFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayProofMissing"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayProofMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayRefundAddressMissing"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayRefundAddressMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayRegistryMismatch"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayRegistryMismatchError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayRequestMismatch"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayRequestMismatchError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayTooEarly"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayTooEarlyError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayTooLarge"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayTooLargeError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayTooLate"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayTooLateError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayTransferFailed"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayTransferFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayUnderpriced"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayUnderpricedError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["GatewayUnknownHandle"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackGatewayUnknownHandleError(raw[4:])
	}
	if bytes.Equal(raw[:4], gatewayContract.abi.Errors["ReentrancyGuardReentrantCall"].ID.Bytes()[:4]) {
		return gatewayContract.UnpackReentrancyGuardReentrantCallError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// GatewayContractGatewayAclDenied represents a GatewayAclDenied error raised by the GatewayContract contract.
type GatewayContractGatewayAclDenied struct {
	Handle  [32]byte
	Account common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAclDenied(bytes32 handle, address account)
func GatewayContractGatewayAclDeniedErrorID() common.Hash {
	return common.HexToHash("0xa702a5c7f123e5a7165f829c9907887a3e3d0d6372cc6fff2b3421f9d81a1a5f")
}

// UnpackGatewayAclDeniedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAclDenied(bytes32 handle, address account)
func (gatewayContract *GatewayContract) UnpackGatewayAclDeniedError(raw []byte) (*GatewayContractGatewayAclDenied, error) {
	out := new(GatewayContractGatewayAclDenied)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayAclDenied", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayAlreadyDrawn represents a GatewayAlreadyDrawn error raised by the GatewayContract contract.
type GatewayContractGatewayAlreadyDrawn struct {
	Handle [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAlreadyDrawn(bytes32 handle)
func GatewayContractGatewayAlreadyDrawnErrorID() common.Hash {
	return common.HexToHash("0xa1b2d8a4974c42ad9086436b7157abe567a388431d7362cf769669e1ed18b39e")
}

// UnpackGatewayAlreadyDrawnError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAlreadyDrawn(bytes32 handle)
func (gatewayContract *GatewayContract) UnpackGatewayAlreadyDrawnError(raw []byte) (*GatewayContractGatewayAlreadyDrawn, error) {
	out := new(GatewayContractGatewayAlreadyDrawn)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayAlreadyDrawn", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayAlreadyRegistered represents a GatewayAlreadyRegistered error raised by the GatewayContract contract.
type GatewayContractGatewayAlreadyRegistered struct {
	InputId [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAlreadyRegistered(bytes32 inputId)
func GatewayContractGatewayAlreadyRegisteredErrorID() common.Hash {
	return common.HexToHash("0x602103f4339dcd9c3889dba4fb2917f8e486c604264350c57b695f94ffe5f448")
}

// UnpackGatewayAlreadyRegisteredError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAlreadyRegistered(bytes32 inputId)
func (gatewayContract *GatewayContract) UnpackGatewayAlreadyRegisteredError(raw []byte) (*GatewayContractGatewayAlreadyRegistered, error) {
	out := new(GatewayContractGatewayAlreadyRegistered)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayAlreadyRegistered", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayAttestationInvalid represents a GatewayAttestationInvalid error raised by the GatewayContract contract.
type GatewayContractGatewayAttestationInvalid struct {
	RequestId *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAttestationInvalid(uint256 requestId)
func GatewayContractGatewayAttestationInvalidErrorID() common.Hash {
	return common.HexToHash("0x6f83fd8dc7919e4a52184bc327ae6b791c429390a4334346dcdc3accf510904b")
}

// UnpackGatewayAttestationInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAttestationInvalid(uint256 requestId)
func (gatewayContract *GatewayContract) UnpackGatewayAttestationInvalidError(raw []byte) (*GatewayContractGatewayAttestationInvalid, error) {
	out := new(GatewayContractGatewayAttestationInvalid)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayAttestationInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayCallbackFailed represents a GatewayCallbackFailed error raised by the GatewayContract contract.
type GatewayContractGatewayCallbackFailed struct {
	RequestId *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayCallbackFailed(uint256 requestId)
func GatewayContractGatewayCallbackFailedErrorID() common.Hash {
	return common.HexToHash("0xc9c292361fee046d13024c89b2e91c9ed308633777bfc4dfcd5cc70ed92b8ff5")
}

// UnpackGatewayCallbackFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayCallbackFailed(uint256 requestId)
func (gatewayContract *GatewayContract) UnpackGatewayCallbackFailedError(raw []byte) (*GatewayContractGatewayCallbackFailed, error) {
	out := new(GatewayContractGatewayCallbackFailed)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayCallbackFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayCallbackGasInvalid represents a GatewayCallbackGasInvalid error raised by the GatewayContract contract.
type GatewayContractGatewayCallbackGasInvalid struct {
	Limit *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayCallbackGasInvalid(uint256 limit)
func GatewayContractGatewayCallbackGasInvalidErrorID() common.Hash {
	return common.HexToHash("0x484a411583648bd0aa4e49ac3dbaf5eca31e7d5034375fcef507175b730a9727")
}

// UnpackGatewayCallbackGasInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayCallbackGasInvalid(uint256 limit)
func (gatewayContract *GatewayContract) UnpackGatewayCallbackGasInvalidError(raw []byte) (*GatewayContractGatewayCallbackGasInvalid, error) {
	out := new(GatewayContractGatewayCallbackGasInvalid)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayCallbackGasInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayCallbackGasMissing represents a GatewayCallbackGasMissing error raised by the GatewayContract contract.
type GatewayContractGatewayCallbackGasMissing struct {
	Available *big.Int
	Needed    *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayCallbackGasMissing(uint256 available, uint256 needed)
func GatewayContractGatewayCallbackGasMissingErrorID() common.Hash {
	return common.HexToHash("0xe8beecb05ff86cf610455351735f6b7b54b47754a7ef4483da5cda12159858a5")
}

// UnpackGatewayCallbackGasMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayCallbackGasMissing(uint256 available, uint256 needed)
func (gatewayContract *GatewayContract) UnpackGatewayCallbackGasMissingError(raw []byte) (*GatewayContractGatewayCallbackGasMissing, error) {
	out := new(GatewayContractGatewayCallbackGasMissing)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayCallbackGasMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayChainUnfit represents a GatewayChainUnfit error raised by the GatewayContract contract.
type GatewayContractGatewayChainUnfit struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChainUnfit()
func GatewayContractGatewayChainUnfitErrorID() common.Hash {
	return common.HexToHash("0x02bf5c556a3b5e17b62089c21727c3848bea6fb691508202c8b27af9ccf573df")
}

// UnpackGatewayChainUnfitError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChainUnfit()
func (gatewayContract *GatewayContract) UnpackGatewayChainUnfitError(raw []byte) (*GatewayContractGatewayChainUnfit, error) {
	out := new(GatewayContractGatewayChainUnfit)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayChainUnfit", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayExpiryInvalid represents a GatewayExpiryInvalid error raised by the GatewayContract contract.
type GatewayContractGatewayExpiryInvalid struct {
	Until *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayExpiryInvalid(uint256 until)
func GatewayContractGatewayExpiryInvalidErrorID() common.Hash {
	return common.HexToHash("0xe39c6e24626e7c3932000f2c903e091e77cb1a9fc2e63ecd87eaf3644c60e4ba")
}

// UnpackGatewayExpiryInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayExpiryInvalid(uint256 until)
func (gatewayContract *GatewayContract) UnpackGatewayExpiryInvalidError(raw []byte) (*GatewayContractGatewayExpiryInvalid, error) {
	out := new(GatewayContractGatewayExpiryInvalid)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayExpiryInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayHandleCount represents a GatewayHandleCount error raised by the GatewayContract contract.
type GatewayContractGatewayHandleCount struct {
	Count *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayHandleCount(uint256 count)
func GatewayContractGatewayHandleCountErrorID() common.Hash {
	return common.HexToHash("0x912ae211f5b77ee0ea58a89e9e8465b8ebe3087b0a0a2b95c8e0eeefd3c67391")
}

// UnpackGatewayHandleCountError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayHandleCount(uint256 count)
func (gatewayContract *GatewayContract) UnpackGatewayHandleCountError(raw []byte) (*GatewayContractGatewayHandleCount, error) {
	out := new(GatewayContractGatewayHandleCount)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayHandleCount", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayLifetimeInvalid represents a GatewayLifetimeInvalid error raised by the GatewayContract contract.
type GatewayContractGatewayLifetimeInvalid struct {
	Lifetime *big.Int
	Least    *big.Int
	Most     *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayLifetimeInvalid(uint256 lifetime, uint256 least, uint256 most)
func GatewayContractGatewayLifetimeInvalidErrorID() common.Hash {
	return common.HexToHash("0xaaae4c9d31d0767f0e199170eb11825b48f1d8fed18a14222332530840a084c5")
}

// UnpackGatewayLifetimeInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayLifetimeInvalid(uint256 lifetime, uint256 least, uint256 most)
func (gatewayContract *GatewayContract) UnpackGatewayLifetimeInvalidError(raw []byte) (*GatewayContractGatewayLifetimeInvalid, error) {
	out := new(GatewayContractGatewayLifetimeInvalid)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayLifetimeInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayMalformedCiphertext represents a GatewayMalformedCiphertext error raised by the GatewayContract contract.
type GatewayContractGatewayMalformedCiphertext struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayMalformedCiphertext()
func GatewayContractGatewayMalformedCiphertextErrorID() common.Hash {
	return common.HexToHash("0x37dc24d88ca870ffa9df8f4c87282752032a9183e3aa328dd785ef03a28defe2")
}

// UnpackGatewayMalformedCiphertextError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayMalformedCiphertext()
func (gatewayContract *GatewayContract) UnpackGatewayMalformedCiphertextError(raw []byte) (*GatewayContractGatewayMalformedCiphertext, error) {
	out := new(GatewayContractGatewayMalformedCiphertext)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayMalformedCiphertext", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayMixedKeys represents a GatewayMixedKeys error raised by the GatewayContract contract.
type GatewayContractGatewayMixedKeys struct {
	Handle [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayMixedKeys(bytes32 handle)
func GatewayContractGatewayMixedKeysErrorID() common.Hash {
	return common.HexToHash("0x7d92621bde260c98adca54a29f84961d36d13dfffd3e117e485da331ee7eb417")
}

// UnpackGatewayMixedKeysError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayMixedKeys(bytes32 handle)
func (gatewayContract *GatewayContract) UnpackGatewayMixedKeysError(raw []byte) (*GatewayContractGatewayMixedKeys, error) {
	out := new(GatewayContractGatewayMixedKeys)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayMixedKeys", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayNotAllowed represents a GatewayNotAllowed error raised by the GatewayContract contract.
type GatewayContractGatewayNotAllowed struct {
	Handle [32]byte
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNotAllowed(bytes32 handle, address caller)
func GatewayContractGatewayNotAllowedErrorID() common.Hash {
	return common.HexToHash("0x84c3f99182af457fbd1ef9289dd49aedbfce839f93d1626c9f03a38d96be1c30")
}

// UnpackGatewayNotAllowedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNotAllowed(bytes32 handle, address caller)
func (gatewayContract *GatewayContract) UnpackGatewayNotAllowedError(raw []byte) (*GatewayContractGatewayNotAllowed, error) {
	out := new(GatewayContractGatewayNotAllowed)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayNotAllowed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayNotPending represents a GatewayNotPending error raised by the GatewayContract contract.
type GatewayContractGatewayNotPending struct {
	RequestId *big.Int
	State     uint8
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNotPending(uint256 requestId, uint8 state)
func GatewayContractGatewayNotPendingErrorID() common.Hash {
	return common.HexToHash("0x660945d56f318d35f04d405c710ac09a1a2215d218dfa12551426bbdd7b13d44")
}

// UnpackGatewayNotPendingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNotPending(uint256 requestId, uint8 state)
func (gatewayContract *GatewayContract) UnpackGatewayNotPendingError(raw []byte) (*GatewayContractGatewayNotPending, error) {
	out := new(GatewayContractGatewayNotPending)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayNotPending", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayNotRegistrant represents a GatewayNotRegistrant error raised by the GatewayContract contract.
type GatewayContractGatewayNotRegistrant struct {
	Handle [32]byte
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNotRegistrant(bytes32 handle, address caller)
func GatewayContractGatewayNotRegistrantErrorID() common.Hash {
	return common.HexToHash("0x3651a29ccb64131ad5e19b7e60e56631ee02c2fb7a529b975bddabb04d4c3cdc")
}

// UnpackGatewayNotRegistrantError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNotRegistrant(bytes32 handle, address caller)
func (gatewayContract *GatewayContract) UnpackGatewayNotRegistrantError(raw []byte) (*GatewayContractGatewayNotRegistrant, error) {
	out := new(GatewayContractGatewayNotRegistrant)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayNotRegistrant", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayNothingToRetry represents a GatewayNothingToRetry error raised by the GatewayContract contract.
type GatewayContractGatewayNothingToRetry struct {
	RequestId *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNothingToRetry(uint256 requestId)
func GatewayContractGatewayNothingToRetryErrorID() common.Hash {
	return common.HexToHash("0xaa167876249d083a306120c3ef450427bd70545c25908700142136451e100723")
}

// UnpackGatewayNothingToRetryError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNothingToRetry(uint256 requestId)
func (gatewayContract *GatewayContract) UnpackGatewayNothingToRetryError(raw []byte) (*GatewayContractGatewayNothingToRetry, error) {
	out := new(GatewayContractGatewayNothingToRetry)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayNothingToRetry", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayNothingToWithdraw represents a GatewayNothingToWithdraw error raised by the GatewayContract contract.
type GatewayContractGatewayNothingToWithdraw struct {
	Account common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNothingToWithdraw(address account)
func GatewayContractGatewayNothingToWithdrawErrorID() common.Hash {
	return common.HexToHash("0x769fc1e79828c6a3b49b2d611be1a9797139aa68f1c6793d2913817c001277a6")
}

// UnpackGatewayNothingToWithdrawError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNothingToWithdraw(address account)
func (gatewayContract *GatewayContract) UnpackGatewayNothingToWithdrawError(raw []byte) (*GatewayContractGatewayNothingToWithdraw, error) {
	out := new(GatewayContractGatewayNothingToWithdraw)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayNothingToWithdraw", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayOpeningInvalid represents a GatewayOpeningInvalid error raised by the GatewayContract contract.
type GatewayContractGatewayOpeningInvalid struct {
	Handle [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayOpeningInvalid(bytes32 handle)
func GatewayContractGatewayOpeningInvalidErrorID() common.Hash {
	return common.HexToHash("0x72ad2969bcfe07afbf8329f0a01ca0347714a972aed7031d3b540f6cec2dcb77")
}

// UnpackGatewayOpeningInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayOpeningInvalid(bytes32 handle)
func (gatewayContract *GatewayContract) UnpackGatewayOpeningInvalidError(raw []byte) (*GatewayContractGatewayOpeningInvalid, error) {
	out := new(GatewayContractGatewayOpeningInvalid)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayOpeningInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayOutcomeInvalid represents a GatewayOutcomeInvalid error raised by the GatewayContract contract.
type GatewayContractGatewayOutcomeInvalid struct {
	Handle [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayOutcomeInvalid(bytes32 handle)
func GatewayContractGatewayOutcomeInvalidErrorID() common.Hash {
	return common.HexToHash("0x694c6c502660e8105fbd2e07f501796fba755f6e549837c529a76c97caf5be56")
}

// UnpackGatewayOutcomeInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayOutcomeInvalid(bytes32 handle)
func (gatewayContract *GatewayContract) UnpackGatewayOutcomeInvalidError(raw []byte) (*GatewayContractGatewayOutcomeInvalid, error) {
	out := new(GatewayContractGatewayOutcomeInvalid)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayOutcomeInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayPrecompileFailed represents a GatewayPrecompileFailed error raised by the GatewayContract contract.
type GatewayContractGatewayPrecompileFailed struct {
	Precompile common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayPrecompileFailed(address precompile)
func GatewayContractGatewayPrecompileFailedErrorID() common.Hash {
	return common.HexToHash("0xe69f8cb4fd90c6142f040a00d13f7c75ebc9777b29993653db9f0e3110f38be1")
}

// UnpackGatewayPrecompileFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayPrecompileFailed(address precompile)
func (gatewayContract *GatewayContract) UnpackGatewayPrecompileFailedError(raw []byte) (*GatewayContractGatewayPrecompileFailed, error) {
	out := new(GatewayContractGatewayPrecompileFailed)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayPrecompileFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayProofMissing represents a GatewayProofMissing error raised by the GatewayContract contract.
type GatewayContractGatewayProofMissing struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayProofMissing()
func GatewayContractGatewayProofMissingErrorID() common.Hash {
	return common.HexToHash("0xa6ce2da0dffeea30a2fc35d0f2a59ae1bd79f574f8ecd220f6438811678c1cb1")
}

// UnpackGatewayProofMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayProofMissing()
func (gatewayContract *GatewayContract) UnpackGatewayProofMissingError(raw []byte) (*GatewayContractGatewayProofMissing, error) {
	out := new(GatewayContractGatewayProofMissing)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayProofMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayRefundAddressMissing represents a GatewayRefundAddressMissing error raised by the GatewayContract contract.
type GatewayContractGatewayRefundAddressMissing struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayRefundAddressMissing()
func GatewayContractGatewayRefundAddressMissingErrorID() common.Hash {
	return common.HexToHash("0x1573aa6c479157dcc65aff02251dc6d8f17a76499c4597ad395122d633ec7fd5")
}

// UnpackGatewayRefundAddressMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayRefundAddressMissing()
func (gatewayContract *GatewayContract) UnpackGatewayRefundAddressMissingError(raw []byte) (*GatewayContractGatewayRefundAddressMissing, error) {
	out := new(GatewayContractGatewayRefundAddressMissing)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayRefundAddressMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayRegistryMismatch represents a GatewayRegistryMismatch error raised by the GatewayContract contract.
type GatewayContractGatewayRegistryMismatch struct {
	Registry common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayRegistryMismatch(address registry)
func GatewayContractGatewayRegistryMismatchErrorID() common.Hash {
	return common.HexToHash("0x9e85454060e3059fc45872ac0e7aaa6c85ee6789c044bf9e7baf7f2183996bf6")
}

// UnpackGatewayRegistryMismatchError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayRegistryMismatch(address registry)
func (gatewayContract *GatewayContract) UnpackGatewayRegistryMismatchError(raw []byte) (*GatewayContractGatewayRegistryMismatch, error) {
	out := new(GatewayContractGatewayRegistryMismatch)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayRegistryMismatch", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayRequestMismatch represents a GatewayRequestMismatch error raised by the GatewayContract contract.
type GatewayContractGatewayRequestMismatch struct {
	RequestId *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayRequestMismatch(uint256 requestId)
func GatewayContractGatewayRequestMismatchErrorID() common.Hash {
	return common.HexToHash("0x5b8d1cdbf56347ac9fbe0c1519f9f3b1d8005e46513629192a7ba761dac658a3")
}

// UnpackGatewayRequestMismatchError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayRequestMismatch(uint256 requestId)
func (gatewayContract *GatewayContract) UnpackGatewayRequestMismatchError(raw []byte) (*GatewayContractGatewayRequestMismatch, error) {
	out := new(GatewayContractGatewayRequestMismatch)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayRequestMismatch", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayTooEarly represents a GatewayTooEarly error raised by the GatewayContract contract.
type GatewayContractGatewayTooEarly struct {
	RequestId *big.Int
	NotBefore *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTooEarly(uint256 requestId, uint256 notBefore)
func GatewayContractGatewayTooEarlyErrorID() common.Hash {
	return common.HexToHash("0x70556112cf8bb33eeb0885b682a24399aac66a128b23917c57ad06401a6ce2ab")
}

// UnpackGatewayTooEarlyError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTooEarly(uint256 requestId, uint256 notBefore)
func (gatewayContract *GatewayContract) UnpackGatewayTooEarlyError(raw []byte) (*GatewayContractGatewayTooEarly, error) {
	out := new(GatewayContractGatewayTooEarly)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayTooEarly", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayTooLarge represents a GatewayTooLarge error raised by the GatewayContract contract.
type GatewayContractGatewayTooLarge struct {
	PlaintextBytes *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTooLarge(uint256 plaintextBytes)
func GatewayContractGatewayTooLargeErrorID() common.Hash {
	return common.HexToHash("0xadfe3941274f9f7808ecfdbf5a79efc18af0f8dd0528a7cf1d462e59cb147438")
}

// UnpackGatewayTooLargeError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTooLarge(uint256 plaintextBytes)
func (gatewayContract *GatewayContract) UnpackGatewayTooLargeError(raw []byte) (*GatewayContractGatewayTooLarge, error) {
	out := new(GatewayContractGatewayTooLarge)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayTooLarge", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayTooLate represents a GatewayTooLate error raised by the GatewayContract contract.
type GatewayContractGatewayTooLate struct {
	RequestId *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTooLate(uint256 requestId)
func GatewayContractGatewayTooLateErrorID() common.Hash {
	return common.HexToHash("0x95f6ac35ee5ca30d14a6868c17c4666dcc175130599e37250bf1b80b1dcc510d")
}

// UnpackGatewayTooLateError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTooLate(uint256 requestId)
func (gatewayContract *GatewayContract) UnpackGatewayTooLateError(raw []byte) (*GatewayContractGatewayTooLate, error) {
	out := new(GatewayContractGatewayTooLate)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayTooLate", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayTransferFailed represents a GatewayTransferFailed error raised by the GatewayContract contract.
type GatewayContractGatewayTransferFailed struct {
	Account common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTransferFailed(address account)
func GatewayContractGatewayTransferFailedErrorID() common.Hash {
	return common.HexToHash("0x53085c6db6e73a20df9f1d261c1bdd5409ffec0be538a217b512b21cd29d2ad1")
}

// UnpackGatewayTransferFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTransferFailed(address account)
func (gatewayContract *GatewayContract) UnpackGatewayTransferFailedError(raw []byte) (*GatewayContractGatewayTransferFailed, error) {
	out := new(GatewayContractGatewayTransferFailed)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayTransferFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayUnderpriced represents a GatewayUnderpriced error raised by the GatewayContract contract.
type GatewayContractGatewayUnderpriced struct {
	Paid   *big.Int
	Needed *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayUnderpriced(uint256 paid, uint256 needed)
func GatewayContractGatewayUnderpricedErrorID() common.Hash {
	return common.HexToHash("0xdf6ad79f3030ded44719fc67825c229b3c1980e87c58877fa0c766683862ef43")
}

// UnpackGatewayUnderpricedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayUnderpriced(uint256 paid, uint256 needed)
func (gatewayContract *GatewayContract) UnpackGatewayUnderpricedError(raw []byte) (*GatewayContractGatewayUnderpriced, error) {
	out := new(GatewayContractGatewayUnderpriced)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayUnderpriced", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractGatewayUnknownHandle represents a GatewayUnknownHandle error raised by the GatewayContract contract.
type GatewayContractGatewayUnknownHandle struct {
	Handle [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayUnknownHandle(bytes32 handle)
func GatewayContractGatewayUnknownHandleErrorID() common.Hash {
	return common.HexToHash("0x3e2c5f4bb48d24dd81fe4376dbe30e69333603582387d30cc1eeda4f02d6fb0d")
}

// UnpackGatewayUnknownHandleError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayUnknownHandle(bytes32 handle)
func (gatewayContract *GatewayContract) UnpackGatewayUnknownHandleError(raw []byte) (*GatewayContractGatewayUnknownHandle, error) {
	out := new(GatewayContractGatewayUnknownHandle)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "GatewayUnknownHandle", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// GatewayContractReentrancyGuardReentrantCall represents a ReentrancyGuardReentrantCall error raised by the GatewayContract contract.
type GatewayContractReentrancyGuardReentrantCall struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error ReentrancyGuardReentrantCall()
func GatewayContractReentrancyGuardReentrantCallErrorID() common.Hash {
	return common.HexToHash("0x3ee5aeb571de7fc460830b4d0017439a1ca56fb0bc39062227ade4fe4a24c1ca")
}

// UnpackReentrancyGuardReentrantCallError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error ReentrancyGuardReentrantCall()
func (gatewayContract *GatewayContract) UnpackReentrancyGuardReentrantCallError(raw []byte) (*GatewayContractReentrancyGuardReentrantCall, error) {
	out := new(GatewayContractReentrancyGuardReentrantCall)
	if err := gatewayContract.abi.UnpackIntoInterface(out, "ReentrancyGuardReentrantCall", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryMetaData contains all meta data concerning the KMSRegistry contract.
var KMSRegistryMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"address\",\"name\":\"gateway_\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"keyLog_\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"governor_\",\"type\":\"address\"},{\"internalType\":\"uint64\",\"name\":\"delay_\",\"type\":\"uint64\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[],\"name\":\"GatewayAddressMissing\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"result\",\"type\":\"bytes32\"}],\"name\":\"GatewayCertificateInvalid\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayChainUnfit\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"reason\",\"type\":\"bytes\"}],\"name\":\"GatewayChangeFailed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayChangeInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"executableAt\",\"type\":\"uint256\"}],\"name\":\"GatewayChangeTooEarly\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"executableUntil\",\"type\":\"uint256\"}],\"name\":\"GatewayChangeTooLate\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"GatewayChangeUnknown\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayDataNotWritten\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"delegate\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"uint64\",\"name\":\"until\",\"type\":\"uint64\"}],\"name\":\"GatewayDelegationInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"GatewayKeyExists\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayKeyInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"enumKeyStatus\",\"name\":\"status\",\"type\":\"uint8\"}],\"name\":\"GatewayKeyStatus\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"activatableAt\",\"type\":\"uint256\"}],\"name\":\"GatewayKeyTooEarly\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayNotGovernor\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayOnlyScheduled\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"pairingGas\",\"type\":\"uint256\"}],\"name\":\"GatewayPairingGasTooLow\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"precompile\",\"type\":\"address\"}],\"name\":\"GatewayPrecompileFailed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayRuleGasMissing\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"subject\",\"type\":\"bytes32\"}],\"name\":\"GatewaySubjectInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"count\",\"type\":\"uint256\"}],\"name\":\"GatewayTooManyDenied\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"ChangeCancelled\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"action\",\"type\":\"bytes\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"executableAt\",\"type\":\"uint64\"}],\"name\":\"ChangeScheduled\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"delegator\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"delegate\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"until\",\"type\":\"uint64\"}],\"name\":\"Delegated\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"subject\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"executableAt\",\"type\":\"uint64\"}],\"name\":\"DenialAnnounced\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"subject\",\"type\":\"bytes32\"}],\"name\":\"DenialLifted\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"subject\",\"type\":\"bytes32\"}],\"name\":\"Denied\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"address\",\"name\":\"treasury\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint128\",\"name\":\"feeRate\",\"type\":\"uint128\"}],\"name\":\"FeeChanged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":false,\"internalType\":\"address\",\"name\":\"governor\",\"type\":\"address\"}],\"name\":\"GovernorChanged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"KeyActivated\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"KeyRetired\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"ceremony\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"address\",\"name\":\"proposer\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"result\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"mpk\",\"type\":\"bytes\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"activatableAt\",\"type\":\"uint64\"}],\"name\":\"KeyStaged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"pairingGas\",\"type\":\"uint64\"}],\"name\":\"PairingGasChanged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"until\",\"type\":\"uint64\"}],\"name\":\"Paused\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"user\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"permit\",\"type\":\"bytes32\"}],\"name\":\"PermitVoided\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"user\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"before\",\"type\":\"uint64\"}],\"name\":\"PermitsInvalidated\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[],\"name\":\"Unpaused\",\"type\":\"event\"},{\"inputs\":[],\"name\":\"ANY_APP\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"activateKey\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"activeIndexOf\",\"outputs\":[{\"internalType\":\"uint32\",\"name\":\"\",\"type\":\"uint32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32[]\",\"name\":\"subjects\",\"type\":\"bytes32[]\"}],\"name\":\"announceDenial\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"cancel\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"delay\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"to\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"uint64\",\"name\":\"until\",\"type\":\"uint64\"}],\"name\":\"delegate\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"delegator\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"to\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"}],\"name\":\"delegationOf\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"until\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32[]\",\"name\":\"subjects\",\"type\":\"bytes32[]\"}],\"name\":\"deny\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"executableAt\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"action\",\"type\":\"bytes\"}],\"name\":\"execute\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"id\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"signature\",\"type\":\"bytes\"}],\"internalType\":\"structAttestation[]\",\"name\":\"attestations\",\"type\":\"tuple[]\"}],\"name\":\"firstInvalid\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"index\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"gateway\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"governor\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"indexOf\",\"outputs\":[{\"internalType\":\"uint32\",\"name\":\"\",\"type\":\"uint32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint64\",\"name\":\"time\",\"type\":\"uint64\"}],\"name\":\"invalidatePermitsBefore\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"subject\",\"type\":\"bytes32\"}],\"name\":\"isDenied\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"keyCount\",\"outputs\":[{\"internalType\":\"uint32\",\"name\":\"\",\"type\":\"uint32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint32\",\"name\":\"index\",\"type\":\"uint32\"}],\"name\":\"keyIdAt\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"keyLog\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"keyOf\",\"outputs\":[{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"uint32\",\"name\":\"index\",\"type\":\"uint32\"},{\"internalType\":\"enumKeyStatus\",\"name\":\"status\",\"type\":\"uint8\"},{\"internalType\":\"uint64\",\"name\":\"activatableAt\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"treasury\",\"type\":\"address\"},{\"internalType\":\"uint128\",\"name\":\"feeRate\",\"type\":\"uint128\"},{\"internalType\":\"bytes32\",\"name\":\"ceremony\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"proposer\",\"type\":\"address\"},{\"internalType\":\"bytes\",\"name\":\"mpk\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"mpkPoint\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"attestKey\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"attestPoint\",\"type\":\"bytes\"}],\"internalType\":\"structKey\",\"name\":\"key\",\"type\":\"tuple\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"keys\",\"outputs\":[{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"uint32\",\"name\":\"index\",\"type\":\"uint32\"},{\"internalType\":\"enumKeyStatus\",\"name\":\"status\",\"type\":\"uint8\"},{\"internalType\":\"uint64\",\"name\":\"activatableAt\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"treasury\",\"type\":\"address\"},{\"internalType\":\"uint128\",\"name\":\"feeRate\",\"type\":\"uint128\"},{\"internalType\":\"bytes32\",\"name\":\"ceremony\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"proposer\",\"type\":\"address\"},{\"internalType\":\"bytes\",\"name\":\"mpk\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"mpkPoint\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"attestKey\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"attestPoint\",\"type\":\"bytes\"}],\"internalType\":\"structKey[]\",\"name\":\"all\",\"type\":\"tuple[]\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32[]\",\"name\":\"subjects\",\"type\":\"bytes32[]\"}],\"name\":\"liftDenial\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"pairingGas\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"pause\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"pausedUntil\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"policy\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"paused\",\"type\":\"bool\"},{\"internalType\":\"bytes32[]\",\"name\":\"denied\",\"type\":\"bytes32[]\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint32\",\"name\":\"index\",\"type\":\"uint32\"}],\"name\":\"priceAt\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"uint128\",\"name\":\"feeRate\",\"type\":\"uint128\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"retireKey\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"action\",\"type\":\"bytes\"}],\"name\":\"schedule\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"treasury\",\"type\":\"address\"},{\"internalType\":\"uint128\",\"name\":\"feeRate\",\"type\":\"uint128\"}],\"name\":\"setFee\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"governor_\",\"type\":\"address\"}],\"name\":\"setGovernor\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint64\",\"name\":\"pairingGas_\",\"type\":\"uint64\"}],\"name\":\"setPairingGas\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"mpk\",\"type\":\"bytes\"},{\"internalType\":\"bytes\",\"name\":\"mpkPoint\",\"type\":\"bytes\"},{\"internalType\":\"bytes32\",\"name\":\"ceremony\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"proposer\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"result\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"certificate\",\"type\":\"bytes\"},{\"internalType\":\"address\",\"name\":\"treasury\",\"type\":\"address\"},{\"internalType\":\"uint128\",\"name\":\"feeRate\",\"type\":\"uint128\"}],\"internalType\":\"structKeyConfig\",\"name\":\"config\",\"type\":\"tuple\"}],\"name\":\"stageKey\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"treasuryOf\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"unpause\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"user\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"delegator\",\"type\":\"address\"},{\"internalType\":\"bytes32[]\",\"name\":\"handles\",\"type\":\"bytes32[]\"},{\"internalType\":\"bytes32\",\"name\":\"permit\",\"type\":\"bytes32\"}],\"name\":\"userAccess\",\"outputs\":[{\"internalType\":\"enumAccess[]\",\"name\":\"access\",\"type\":\"uint8[]\"},{\"internalType\":\"uint64\",\"name\":\"permitsFrom\",\"type\":\"uint64\"},{\"internalType\":\"bool\",\"name\":\"isVoid\",\"type\":\"bool\"},{\"internalType\":\"uint64\",\"name\":\"time\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"id\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"signature\",\"type\":\"bytes\"},{\"internalType\":\"bytes32\",\"name\":\"number\",\"type\":\"bytes32\"}],\"name\":\"verifyNumber\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"id\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"attestation\",\"type\":\"bytes\"}],\"name\":\"verifyQuorum\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"permit\",\"type\":\"bytes32\"}],\"name\":\"voidPermit\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "KMSRegistry",
	Bin: "0x60e0806040523461021a57608081615d9b803803809161001f828561021e565b83398101031261021a5761003281610255565b61003e60208301610255565b91606061004d60408301610255565b910151906001600160401b038216820361021a576001600160a01b031690811561020b576080525f80546001600160a01b031916821790556040519081527f5ffbefd23f1844198adf645535c8dce8d9f3f2f9f5e917bf4e3aa8fc90299a9090602090a16001600160a01b0381161561020b5760a052803b1561020b5760c0525a610113816100da610269565b6100e26102f6565b6100ea61036a565b90604051926100fa60408561021e565b60078452666d65737361676560c81b602085015261049e565b156101fc5761016390610124610269565b61012c6102f6565b61013461036a565b906040519261014460408561021e565b600d84526c77726f6e67206d65737361676560981b602085015261049e565b6101fc5762030d4060018060401b031960095416176009557f2d3ba1788248d13cfc9c396d75352fbf1d0303581caa389a2e962f370fbd597e602060405162030d408152a16040516152fe9081610a7d823960805181818161074f0152818161103a015281816115870152818161183f01526121a6015260a051818181610410015281816124830152613daa015260c0518161166a0152f35b6302bf5c5560e01b5f5260045ffd5b6349acd00960e01b5f5260045ffd5b5f80fd5b601f909101601f19168101906001600160401b0382119082101761024157604052565b634e487b7160e01b5f52604160045260245ffd5b51906001600160a01b038216820361021a57565b6040519061027860a08361021e565b608082527f0654127b0cfa8af6f5ab4f693c8e7a0c83092f842f71c16ab34716bdae19c3ba6080836f187db5406ce297e729c8564a106dc89660208201527f943b00216a095fe9c5d32a16a330c02eb80e6f468ede83cde5462b5145b58f6560408201526f05d54e9b2fdec1d1137313d7f3c33c5760608201520152565b6040519061030560808361021e565b606082525f516020615d7b5f395f51905f526060837f972c4c6cc184b56121a1d27ef1ca3a2334d1a51be93573bd18e168f78f8fe15c60208201527fe44fb029ffe8e9c3ee6bea2660f4f35e0774a35a80d6236c050fd8f831475b5e60408201520152565b6040519061037a6101208361021e565b61010082527fb455617088dbf140e949b40f953aca08faf1576391f577e27a85dabcdee2a420610100836f0774a35a80d6236c050fd8f831475b5e60208201525f516020615d7b5f395f51905f5260408201526f172c4c6cc184b56121a1d27ef1ca3a2360608201527f34d1a51be93573bd18e168f78f8fe15ce44fb029ffe8e9c3ee6bea2660f4f35e60808201526f12be02b1ade17a748ff0f4d7a4cc942a60a08201527f47d99b448edb94ef827d8a8387848c285c579d498b07661f00231e0d73afa20860c08201526e87a0f5176416976c1e71eaa784981660e08201520152565b61049c906020808095946040519684889551918291018487015e8401908282015f8152815193849201905e01015f815203601f19810184528361021e565b565b9193926104aa9161045e565b6040516104b860608261021e565b602b815260208101907f424c535f5349475f424c53313233383147315f584d443a5348412d3235365f538252604081016a5357555f524f5f4155475f60a81b905251916040518381946020830194855e7fff0000000000000000000000000000000000000000000000000000000000000060f882901b1690820160208101919091520360018101845261054e906021018461021e565b6040518091602082015f9052604082015f905280516020819201606084015e600160f71b6060918301918201525f60628201528451908185606383015e01606001600381015f905203600301601f19810182526105ab908261021e565b6105b490610751565b91604051836020820152600160f81b60408201528082518085604184015e8101602001602181015f81525003602101601f19810182526105f4908261021e565b6105fd90610751565b906040518285186020820152600160f91b60408201528082518086604184015e8101602001602181015f81525003602101601f198101825261063f908261021e565b61064890610751565b936040518582186020820152600360f81b60408201528083518087604184015e8101602001602181015f81525003602101601f198101825261068a908261021e565b61069390610751565b938492604051938493186020840152600160fa1b6040840152518091604184015e8101602001602181015f81525003602101601f19810182526106d6908261021e565b6106df90610751565b926106e991610782565b916106f391610782565b6106fc9161045e565b5a604051916080835260a083016040526020830190805190602001600b608094fa3d608014161561073d5761073a936107349161045e565b906108cf565b90565b6339a7e32d60e21b5f52600b60045260245ffd5b5f602091828151910160025afa60203d1416905f51911561076e57565b6339a7e32d60e21b5f52600260045260245ffd5b90603060059161082c60c16040519261079c60608561021e565b848452602084017f1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f62481526f1eabfffeb153ffffb9feffffffffaaab60801b6040860152604051948592602084019960408b5260016040860152886060860152608085015260a0840152600160f81b60c08401525180918484015e81015f838201520301601f19810183528261021e565b5a6040519483865260208601948593606088016040525192fa60303d1416156108bb576080906108816030604051809360208201965f88525180918484015e81015f838201520301601f19810183528261021e565b5a6040519383855260a08501604052601060208601935192fa60803d1416156108a75790565b6339a7e32d60e21b5f52601060045260245ffd5b6339a7e32d60e21b5f52600560045260245ffd5b916080835103610a7557610180604051926108ec6101208561021e565b6101008452610a2c60208501946f024aa2b2f08f0a91260805272dc5105186527fc6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb860408201526f13e02b6052719f607dacd3a088274f6560608201527f596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e60808201526f0d1b3cc2c7027888be51d9ef691d77bc60a08201527fb679afda66c73f17f9ee3837a55024f78c71363275a75d75d86bab79f74782aa60c08201526f13fa4d4a0ad8b1ce186ed5061789213d60e08201527f993923066dddaf1040bc3ff59f825c78df74f2d75467e25e0f55f8a00fa030ed6101008201526020604051968792828085019a8051918291018c5e840190838201905f8252519283915e01015f81528351908160208601825e015f815203601f19810186528561021e565b510490818102918183041490151715610a6157602092600f5f935192fa60203d14165f5181610a59575090565b600191501490565b634e487b7160e01b5f52601160045260245ffd5b5050505f9056fe6080806040526004361015610012575f80fd5b5f3560e01c9081630505c8c91461299657508063088e844d146128c057806309c5eabe146127005780630be38419146126635780630c340a24146126135780630e721ce11461257b57806310c5d6ad146124a7578063116191b6146124395780631f4a2809146122e057806321ddc881146122945780632aa9fe2814612136578063307540f614611fb35780633f4ba83a14611f195780633f8adf3014611df75780635009cb4a14611c0357806354e7959714611ba057806357b0bb8014611b3e5780636777c4581461197057806367e50233146118635780636a42b8f8146118015780636f4ce56a146117b0578063707f23c41461175a5780637896566f146116e05780637f47e83a1461168e57806381de60a6146116205780638456cb59146115295780639df4efa5146114c8578063b4d8461114611483578063c42cf535146113ac578063c4d252f514611267578063cecf5f5c146111ba578063da748b1014611175578063db26e34d14610f48578063df78bce214610ef3578063e820e28414610eab578063eb2ca17b14610d22578063ec61230a14610c22578063ed4c161514610286578063fac750e0146102425763fb2cb35e146101d4575f80fd5b3461023e5760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760443567ffffffffffffffff811161023e576102346102286020923690600401612ac4565b906024356004356138ec565b6040519015158152f35b5f80fd5b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57602063ffffffff60095460401c16604051908152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043567ffffffffffffffff811161023e5780600401906101207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc823603011261023e5773ffffffffffffffffffffffffffffffffffffffff5f54163303610bf657813590815f52600b60205260ff60405f205460c01c166004811015610a8a57610bca5760e4810173ffffffffffffffffffffffffffffffffffffffff61035c826138cb565b1615610b795760648201359384151580610ba1575b610b795760448301916101006103878484613443565b905014801590610b60575b610ae3576103aa6103a38484613443565b3691612d58565b602081519101206101206040516103c18282612cdd565b61010081527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe060208201920136833751902014610ae3576104028383613443565b369061040d92612d58565b937f00000000000000000000000000000000000000000000000000000000000000009361043a9084613443565b369061044592612d58565b94604080516104548282612cdd565b601481527f6b6d73676174657761792f6174746573742f76310000000000000000000000006020820152610489908789614b8f565b9581516104968382612cdd565b601481527f6b6d73676174657761792f72616e646f6d2f763100000000000000000000000060208201526104ca9189614b8f565b60248401966104d98888613443565b9290608487019a846104ea8d6138cb565b60601b7fffffffffffffffffffffffffffffffffffffffff000000000000000000000000169287519687956020870197805160208192018a5e870160208101915f83528051926020849201905e01602001915f83528237015f815281516020819301825e01908d825260208201520360148101835260340161056c9083612cdd565b81519060018201809211610b335761064d602b73ffffffffffffffffffffffffffffffffffffffff9486519384917fffff00000000000000000000000000000000000000000000000000000000000060208401977f6100000000000000000000000000000000000000000000000000000000000000895260f01b1660218401527f80600a5f395ff30000000000000000000000000000000000000000000000000060238401525180918484015e81015f8382015203017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101835282612cdd565b51905ff016958615610b0b57610662836142a4565b602081519101206106766103a38389613443565b6020815191012003610ae3576107289061074060a48601359461070a8551876020820152602081526106a88782612cdd565b8651906106b6606083612cdd565b603582527f4b4d53474154455741595f444b475f424c53313233383147315f584d443a534860208301527f412d3235365f535357555f524f5f43414e4152595f000000000000000000000088830152614482565b9061073a61071b60c48a018c613443565b9690600954973691612d58565b9167ffffffffffffffff871693613a41565b906148d5565b15610ab75763ffffffff61077e7f000000000000000000000000000000000000000000000000000000000000000067ffffffffffffffff4216613566565b9261078c8282871c16612e4d565b907fffffffffffffffffffffffffffffffffffffffff00000000ffffffffffffffff6bffffffff000000000000000083881b16911617600955165f52600a60205289835f20556101046107e963ffffffff600954861c16976138cb565b950135906fffffffffffffffffffffffffffffffff821680920361023e578351986108138a612c94565b8952602089019687528389016001815273ffffffffffffffffffffffffffffffffffffffff60608b019716875267ffffffffffffffff60808b0194169788855260a08b019384528c5f52600b60205273ffffffffffffffffffffffffffffffffffffffff80875f209c5116167fffffffffffffffffffffffff00000000000000000000000000000000000000008c5416178b55517fffffffffffffffff00000000ffffffffffffffffffffffffffffffffffffffff77ffffffff00000000000000000000000000000000000000008c549260a01b169116178a5551916004831015610a8a577f613341b47461077b0325a3dd5e6f5831566cbdc739d1b83c07c2adb6c69694ee9a73ffffffffffffffffffffffffffffffffffffffff9a6fffffffffffffffffffffffffffffffff600281610a5c95610a7f9c60809a610a629a7fffffffffffffff00ffffffffffffffffffffffffffffffffffffffffffffffff78ff00000000000000000000000000000000000000000000000089549260c01b16911617875573ffffffffffffffffffffffffffffffffffffffff8060018901935116167fffffffffffffffffffffffff0000000000000000000000000000000000000000835416178255517fffffffff0000000000000000ffffffffffffffffffffffffffffffffffffffff7bffffffffffffffff000000000000000000000000000000000000000083549260a01b1691161790555116920191167fffffffffffffffffffffffffffffffff000000000000000000000000000000008254161790556138cb565b97613443565b929093815198899816885260208801528601526080850191613588565b9060608301520390a3005b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602160045260245ffd5b837fff864ac3000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b7f84e362be000000000000000000000000000000000000000000000000000000005f5260045ffd5b7fee05551b000000000000000000000000000000000000000000000000000000005f5260045ffd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b506060610b706024860184613443565b90501415610392565b7f49acd009000000000000000000000000000000000000000000000000000000005f5260045ffd5b5073ffffffffffffffffffffffffffffffffffffffff610bc3608485016138cb565b1615610371565b507f9297905f000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b7f35ed8471000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043567ffffffffffffffff811161023e57610c71903690600401612b09565b73ffffffffffffffffffffffffffffffffffffffff5f54163303610bf6575f5b818110610c9a57005b610cae610ca8828486612d8e565b35614a36565b15610cec5780610cc16001928486612d8e565b357f3919cfacaa71ae55d36e2aeb68428f577a5c6f175cb06aca7afa05a2213259b95f80a201610c91565b90610cf692612d8e565b357fce5ca7fb000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b3461023e5760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57610d59612a7e565b610d61612aa1565b6044359167ffffffffffffffff831680930361023e5773ffffffffffffffffffffffffffffffffffffffff169081158015610e8d575b8015610e7a575b610e325773ffffffffffffffffffffffffffffffffffffffff90335f52600660205260405f20835f5260205260405f208282165f5260205260405f20847fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000082541617905560405193845216917f2e1038dc48875b23b547f53f937dfaca627227c9fdc2afd18eeee62f9b828ea560203392a4005b73ffffffffffffffffffffffffffffffffffffffff917f908f0e5c000000000000000000000000000000000000000000000000000000005f526004521660245260445260645ffd5b508215158015610d9e5750428310610d9e565b5073ffffffffffffffffffffffffffffffffffffffff811615610d97565b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760206102346004355f52600560205260405f2054151590565b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57610f44610f306004356135d2565b604051918291602083526020830190612b8b565b0390f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043567ffffffffffffffff811161023e57610f97903690600401612ac4565b9073ffffffffffffffffffffffffffffffffffffffff5f54163303610bf657610fee81357fffffffff0000000000000000000000000000000000000000000000000000000081169060048510611141575b506141c9565b80151590816110ff575b506110d7576020917fb471ec8bc9568dd2bf446b836703bd9021ffe9dfd770cdee5f089a49ac1426be61102c368385612d58565b8481519101209283926110697f000000000000000000000000000000000000000000000000000000000000000067ffffffffffffffff4216613566565b845f526001875260405f2067ffffffffffffffff82167fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000082541617905567ffffffffffffffff6110c6604051948594604086526040860191613588565b9116878301520390a2604051908152f35b7f22222199000000000000000000000000000000000000000000000000000000005f5260045ffd5b90507f07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff81168103610b335760051b60040180600411610b335782141583610ff8565b7fffffffff000000000000000000000000000000000000000000000000000000008092508560040360031b1b161684610fe8565b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57602067ffffffffffffffff60035416604051908152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e576111f1612af2565b335f52600760205260405f2067ffffffffffffffff82167fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000082541617905567ffffffffffffffff604051911681527fb2d2d08f9ff9429f4ffafdc740e8cc714a8967d63c48e25afac0e75abf3931db60203392a2005b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043573ffffffffffffffffffffffffffffffffffffffff5f54163303610bf657805f52600160205267ffffffffffffffff60405f205416158061138e575b61136357805f52600160205260405f207fffffffffffffffffffffffffffffffffffffffffffffffff00000000000000008154169055805f52600260205260405f207fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000081541690557fef2393afd41f32c607a123de95d703349edd33ea1d86af21535ea8040ec7d9845f80a2005b7fb434d851000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b50805f52600260205267ffffffffffffffff60405f205416156112d5565b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e576113e3612a7e565b30330361145b5773ffffffffffffffffffffffffffffffffffffffff168015610b79576020817f5ffbefd23f1844198adf645535c8dce8d9f3f2f9f5e917bf4e3aa8fc90299a90927fffffffffffffffffffffffff00000000000000000000000000000000000000005f5416175f55604051908152a1005b7f858770ca000000000000000000000000000000000000000000000000000000005f5260045ffd5b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57602067ffffffffffffffff60095416604051908152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e576004355f52600b602052602073ffffffffffffffffffffffffffffffffffffffff600160405f20015416604051908152f35b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5773ffffffffffffffffffffffffffffffffffffffff5f54163303610bf6576201518067ffffffffffffffff6115ae7f0000000000000000000000000000000000000000000000000000000000000000824216613566565b160167ffffffffffffffff8111610b3357602067ffffffffffffffff7fdb6a871e0ca1412b5a476ec1e7ec005fc584d1afa9bef37a3c64129332bb449b9216807fffffffffffffffffffffffffffffffffffffffffffffffff00000000000000006003541617600355604051908152a1005b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e576004355f526001602052602067ffffffffffffffff60405f205416604051908152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043563ffffffff811680910361023e575f52600a6020526040805f2054805f52600b6020526fffffffffffffffffffffffffffffffff6002835f2001541682519182526020820152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043563ffffffff811680910361023e575f52600a602052602060405f2054604051908152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e576004355f52600b602052602063ffffffff60405f205460a01c16604051908152f35b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57602060405167ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043530330361145b57805f52600b60205260405f2060ff815460c01c166004811015610a8a57600281141580611965575b611930575078030000000000000000000000000000000000000000000000007fffffffffffffff00ffffffffffffffffffffffffffffffffffffffffffffffff8254161790557ffbcfbbd9e243c3307edb745c9d5352e749a78c1e745573216efb9dbd3c756dbd5f80a2005b61196090837f3d7004ce000000000000000000000000000000000000000000000000000000005f52600452612b3a565b60445ffd5b5060018114156118c4565b3461023e5760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e576119a7612a7e565b6119af612aa1565b9060443567ffffffffffffffff811161023e576119d0903690600401612b09565b9190926119dc83612dcb565b936119ea6040519586612cdd565b8385526119f684612dcb565b937fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe060208701950136863773ffffffffffffffffffffffffffffffffffffffff831615925f5b828110611af857878773ffffffffffffffffffffffffffffffffffffffff881690815f52600760205267ffffffffffffffff60405f205416915f52600860205260405f206064355f5260205260ff60405f205416604051926080840194608085525180955260a08401925f955b808710611ad557505083945060208401521515604083015267ffffffffffffffff421660608301520390f35b90938451906009821015610a8a5760208160019382935201950196019590611aa9565b8415611b3557611b16865b611b0e838688612d8e565b359088613d90565b90611b21818a612e64565b916009811015610a8a576001925201611a3c565b611b1682611b03565b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043567ffffffffffffffff811161023e57611b98611b926020923690600401612b09565b90613494565b604051908152f35b3461023e5760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760443567ffffffffffffffff811161023e57610234611bf46020923690600401612ac4565b60643591602435600435612e78565b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043567ffffffffffffffff811161023e57611c52903690600401612b09565b9073ffffffffffffffffffffffffffffffffffffffff5f54163303610bf657905f915b818310611cb5576004546110008111611c8a57005b7f2bd93e28000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b611cc0838383612d8e565b3592835f52600260205267ffffffffffffffff60405f20541693841561136357844210611dcb5767ffffffffffffffff611cf986613544565b164211611d8d576001929394505f52600260205260405f207fffffffffffffffffffffffffffffffffffffffffffffffff00000000000000008154169055611d4b611d45828686612d8e565b356147a7565b611d58575b019190611c75565b611d63818585612d8e565b357f09dd64d75ba04ce1be5aae8d672a69b4a0d31542c984d9651fe5df9d0b248c0e5f80a2611d50565b67ffffffffffffffff611d9f86613544565b7ffac8639c000000000000000000000000000000000000000000000000000000005f521660045260245ffd5b847ffc02ec4c000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043573ffffffffffffffffffffffffffffffffffffffff5f54163303610bf657805f52600b60205260405f2060ff815460c01c166004811015610a8a5760018103611930575067ffffffffffffffff600182015460a01c16804210611eee575078020000000000000000000000000000000000000000000000007fffffffffffffff00ffffffffffffffffffffffffffffffffffffffffffffffff8254161790557fe2e711163545f433dbc4ce87714270519060c3fd0b3469613c4fe4647c01c7885f80a2005b7f740d3022000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5773ffffffffffffffffffffffffffffffffffffffff5f54163303610bf6577fffffffffffffffffffffffffffffffffffffffffffffffff0000000000000000600354166003557fa45f47fdea8a1efdd9029a5691c7f759c32b7c698632b563573e155625d169335f80a1005b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5763ffffffff60095460401c167fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe061203061201a83612dcb565b926120286040519485612cdd565b808452612dcb565b015f5b81811061211f57825f5b81519063ffffffff81169182101561209c576001820163ffffffff8111610b33576120979263ffffffff61209192165f52600a60205261208060405f20546135d2565b61208a8287612e64565b5284612e64565b50612e4d565b61203d565b826040518091602082016020835281518091526040830190602060408260051b8601019301915f905b8282106120d457505050500390f35b9193602061210f827fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc060019597998495030186528851612b8b565b96019201920185949391926120c5565b60209061212a612de3565b82828601015201612033565b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043567ffffffffffffffff811161023e57612185903690600401612b09565b9073ffffffffffffffffffffffffffffffffffffffff5f54163303610bf6577f0000000000000000000000000000000000000000000000000000000000000000904267ffffffffffffffff165f5b8481106121dc57005b6121e7818685612d8e565b351561228957806121fb6001928786612d8e565b357f561907d1f1de1ce3ec01a50164baca82c3040dced32adf519c2f839a07541703602061222a848a89612d8e565b356122358988613566565b905f526002825260405f2067ffffffffffffffff82167fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000082541617905567ffffffffffffffff60405191168152a2016121d3565b610cf6908584612d8e565b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57602060405173ffffffffffffffffffffffffffffffffffffffff8152f35b3461023e5760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043561231a612aa1565b604435906fffffffffffffffffffffffffffffffff821680920361023e5730330361145b57825f52600b60205260405f209060ff825460c01c166004811015610a8a578015612409575073ffffffffffffffffffffffffffffffffffffffff168015610b79577fc32625a79557f722abb608282326dfeced9955a440d43200c5f5660f214de50592600183600260409501837fffffffffffffffffffffffffffffffff0000000000000000000000000000000082541617905501827fffffffffffffffffffffffff000000000000000000000000000000000000000082541617905582519182526020820152a2005b61196090857f3d7004ce000000000000000000000000000000000000000000000000000000005f52600452612b3a565b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e576124de612af2565b30330361145b5767ffffffffffffffff1662030d408110612550576020817f2d3ba1788248d13cfc9c396d75352fbf1d0303581caa389a2e962f370fbd597e927fffffffffffffffffffffffffffffffffffffffffffffffff00000000000000006009541617600955604051908152a1005b7fd8e0ba23000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57600435335f52600860205260405f20815f5260205260405f2060017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff00825416179055337f5018573a5ab36f8cf0f5e9793bdfbc6e327fec696033f280335a80d0a12ce30d5f80a3005b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57602073ffffffffffffffffffffffffffffffffffffffff5f5416604051908152f35b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e57600435805f52600b60205260405f20549060ff8260c01c16906004821015610a8a57600282036126d05760208363ffffffff6040519160a01c168152f35b61196092507f3d7004ce000000000000000000000000000000000000000000000000000000005f52600452612b3a565b3461023e5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5760043567ffffffffffffffff811161023e5761274f903690600401612ac4565b73ffffffffffffffffffffffffffffffffffffffff5f54163303610bf657612778368284612d58565b6020815191012091825f52600160205267ffffffffffffffff60405f205416928315611363578342106128945767ffffffffffffffff6127b785613544565b16421161288257825f92839283526001602052604083207fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000081541690558160405192839283378101838152039082305af13d1561287a573d9061281982612d1e565b916128276040519384612cdd565b82523d5f602084013e5b1561283857005b612876906040519182917fa2263fb9000000000000000000000000000000000000000000000000000000008352602060048401526024830190612b48565b0390fd5b606090612831565b67ffffffffffffffff611d9f85613544565b837ffc02ec4c000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b3461023e5760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e576128f7612a7e565b6128ff612aa1565b6044359173ffffffffffffffffffffffffffffffffffffffff8316830361023e5773ffffffffffffffffffffffffffffffffffffffff165f52600660205273ffffffffffffffffffffffffffffffffffffffff60405f2091165f5260205273ffffffffffffffffffffffffffffffffffffffff60405f2091165f52602052602067ffffffffffffffff60405f205416604051908152f35b3461023e575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261023e5767ffffffffffffffff600354164211159060045480825260208201809160045f527f8a35acfbc15ff81a39ae7d344fd709f28e8600b4aa8c65c6b64bfe7fe36bd19b905f5b818110612a685750505082612a1f910383612cdd565b60405192839260408401911515845260406020850152518091526060830191905f5b818110612a4f575050500390f35b8251845285945060209384019390920191600101612a41565b8254845260209093019260019283019201612a09565b6004359073ffffffffffffffffffffffffffffffffffffffff8216820361023e57565b6024359073ffffffffffffffffffffffffffffffffffffffff8216820361023e57565b9181601f8401121561023e5782359167ffffffffffffffff831161023e576020838186019501011161023e57565b6004359067ffffffffffffffff8216820361023e57565b9181601f8401121561023e5782359167ffffffffffffffff831161023e576020808501948460051b01011161023e57565b6004811015610a8a57602452565b907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f602080948051918291828752018686015e5f8582860101520116010190565b8051825263ffffffff60208201511660208301526040810151916004831015610a8a57612c9192604082015267ffffffffffffffff606083015116606082015273ffffffffffffffffffffffffffffffffffffffff60808301511660808201526fffffffffffffffffffffffffffffffff60a08301511660a082015260c082015160c082015273ffffffffffffffffffffffffffffffffffffffff60e08301511660e0820152610160612c7f612c6b612c57610100860151610180610100870152610180860190612b48565b610120860151858203610120870152612b48565b610140850151848203610140860152612b48565b92015190610160818403910152612b48565b90565b60c0810190811067ffffffffffffffff821117612cb057604052565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff821117612cb057604052565b67ffffffffffffffff8111612cb057601f017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe01660200190565b929192612d6482612d1e565b91612d726040519384612cdd565b82948184528183011161023e578281602093845f960137010152565b9190811015612d9e5760051b0190565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603260045260245ffd5b67ffffffffffffffff8111612cb05760051b60200190565b60405190610180820182811067ffffffffffffffff821117612cb0576040526060610160835f81525f60208201525f60408201525f838201525f60808201525f60a08201525f60c08201525f60e08201528261010082015282610120820152826101408201520152565b63ffffffff1663ffffffff8114610b335760010190565b8051821015612d9e5760209160051b010190565b5f52600b602052612ea273ffffffffffffffffffffffffffffffffffffffff60405f205416613974565b91909384511580156133f8575b6133ee578060301161023e5760405193612f3c60408660208101945f86526030858184013760608201945f865260307fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffd083019101607084013781015f8382015203017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101875286612cdd565b60808580518101031261023e57855f91613082602860086020965160408b0151945160808c01516f0d0088f51cbff34d258dd3db21a5d66b82119182156133a2575b5050871461338b576fa0000000000000000000000000000000945b7fffffffffffffffffffffffffffffffff00000000000000000000000000000000604051966fffffffffffffffffffffffffffffffff808c8a01951691161760801b168252603086015260308552612ff2605086612cdd565b82886040519788938285019878300000000000000000000000000000000000000000000000008a525180918587015e840190786000000000000000000000000000000000000000000000000084830152805192839101603083015e010178200000000000000000000000000000000000000000000000008382015289601082015203016008810185520183612cdd565b61311460606040518093878201957f363636363636363636363636363636363636363636363636363636363636363687527f363636363636363636363636363636363636363636363636363636363636363660408401525180918484015e8101868382015203017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101835282612cdd565b604051918291518091835e8101838152039060025afa156133805760205f8051604051838101917f5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c83527f5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c6040830152606082015260608152613198608082612cdd565b604051918291518091835e8101838152039060025afa15613380575f519460409560205f8880516131c98282612cdd565b601a81526132666060858301927f69632d7665746b642d626c7331322d3338312d67322d76726601000000000000845284519384917f363636363636363636363636363636363636363636363636363636363636363689840197818c1889528401525180918484015e8101868382015203017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101835282612cdd565b8a51918291518091835e8101838152039060025afa15613376575f60209181518951907f5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c858301931883527f5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c5c8b8301526060820152606081526132ea608082612cdd565b8951918291518091835e8101838152039060025afa1561336c575f51149485613316575b505050505090565b613362955061334f61073a939261333c8361335d94519260208401526020835282612cdd565b67ffffffffffffffff6009541696613a41565b613357613a9f565b90614482565b613a41565b5f8080808061330e565b85513d5f823e3d90fd5b86513d5f823e3d90fd5b6040513d5f823e3d90fd5b6f8000000000000000000000000000000094612f99565b6f0d0088f51cbff34d258dd3db21a5d66b149150816133c4575b505f80612f7e565b7fb23ba5c279c2895fb39869507b587b120f55ffff58a9ffffdcff7fffffffd5559150115f6133bc565b5050505050505f90565b506060811415612eaf565b9190811015612d9e5760051b810135907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffa18136030182121561023e570190565b9035907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe18136030182121561023e570180359067ffffffffffffffff821161023e5760200191813603831361023e57565b91905f926001821180613534575b61352f57925b818110806134ea575b156134e5577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8114610b33576001016134a8565b925050565b5061352a6134f9828487613403565b356020613507848689613403565b01359061352261351885878a613403565b6040810190613443565b9290916138ec565b6134b1565b509150565b5061353f8282613c07565b6134a2565b67ffffffffffffffff62093a809116019067ffffffffffffffff8211610b3357565b9067ffffffffffffffff8091169116019067ffffffffffffffff8211610b3357565b601f82602094937fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe093818652868601375f8582860101520116010190565b6004821015610a8a5752565b906135db612de3565b91805f52600b60205260405f206040516135f481612c94565b81549273ffffffffffffffffffffffffffffffffffffffff84168252602082019363ffffffff8160a01c16855261363560ff604085019260c01c16826135c6565b6001840154946fffffffffffffffffffffffffffffffff6002606086019673ffffffffffffffffffffffffffffffffffffffff8916885267ffffffffffffffff608088019960a01c1689520154169260a0850193845282516004811015610a8a57156138c25788525163ffffffff16602088015251906004821015610a8a5773ffffffffffffffffffffffffffffffffffffffff809467ffffffffffffffff61382b976136f66fffffffffffffffffffffffffffffffff9660408d016135c6565b511660608a015251166080880152511660a0860152818151166137196020612d1e565b906137276040519283612cdd565b602082526137356020612d1e565b917fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0602082019301368437602061042184843c519151916020811061386e575b507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe09060146104416137a682612d1e565b926137b46040519485612cdd565b8284526137c083612d1e565b9060208501958692013683373c5190517fffffffffffffffffffffffffffffffffffffffff00000000000000000000000081169160148110613839575b505060601c60e087015260c0860152613818828251166139c5565b6101608701526101408601525116613a02565b610120840152610100830152565b7fffffffffffffffffffffffffffffffffffffffff0000000000000000000000009250829060140360031b1b16165f806137fd565b917fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0929360200360031b1b169190613775565b50505050505050565b3573ffffffffffffffffffffffffffffffffffffffff8116810361023e5790565b9291925f52600b60205261391973ffffffffffffffffffffffffffffffffffffffff60405f2054166139c5565b909182511515948561392d57505050505090565b613362955061334f61073a939261396e61335d9360405192602084015260208352613959604084612cdd565b67ffffffffffffffff60095416983691612d58565b95613a41565b9073ffffffffffffffffffffffffffffffffffffffff8216156139bd57613999613b00565b606061016160208301853c916101006101c16139b3613b52565b9260208401903c90565b606091508190565b9073ffffffffffffffffffffffffffffffffffffffff8216156139bd576139ea613b00565b6060600160208301853c9161010060616139b3613b52565b9073ffffffffffffffffffffffffffffffffffffffff8216156139bd57613a27613b00565b60606102c160208301853c916101006103216139b3613b52565b613a9d906020808095946040519684889551918291018487015e8401908282015f8152815193849201905e01015f8152037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101845283612cdd565b565b60405190613aae606083612cdd565b602b82527f5357555f524f5f4155475f0000000000000000000000000000000000000000006040837f424c535f5349475f424c53313233383147315f584d443a5348412d3235365f5360208201520152565b613b0a6060612d1e565b90613b186040519283612cdd565b60608252817fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0613b486060612d1e565b0190602036910137565b613b5d610100612d1e565b90613b6b6040519283612cdd565b6101008252817fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0613b48610100612d1e565b60208094938180613a9d9560405198868a9751918291018489015e8601908282015f8152815193849201905e0101905f8252805192839101825e015f8152037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101845283612cdd565b9060a060405190613c1960a083612cdd565b60808083529182366020830137916060905f958296839784955f9467ffffffffffffffff60095416995b808710613c5f57505050505050509361073a91612c9195613b9d565b90919293949598613c718a8389613403565b988a158015613d70575b613cfb575b613cd591613cc46103a3613cca8f80958f602061334f818f8190613cc495826040519683889451918291018386015e83019101358382015203018084520182612cdd565b90614836565b9c6040810190613443565b98895115613ceb57600101959493929190613c43565b5050505050505050505050505f90565b9195509350613d0d92969a919a613b9d565b93604051613d1b8282612cdd565b608081528936602083013798863593845f52600b602052613d5573ffffffffffffffffffffffffffffffffffffffff60405f2054166139c5565b9490949b8551613c8057505050505050505050505050505f90565b50868a351415613c7b565b519067ffffffffffffffff8216820361023e57565b91909173ffffffffffffffffffffffffffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001691604051917fffbda1c3000000000000000000000000000000000000000000000000000000008352816004840152608083602481875afa928315613380575f93614169575b5073ffffffffffffffffffffffffffffffffffffffff831694851561415e57613e43835f52600560205260405f2054151590565b8015614143575b8015614112575b80156140e1575b6140d657602073ffffffffffffffffffffffffffffffffffffffff916044604051809481937f4979bcdf00000000000000000000000000000000000000000000000000000000835288600484015216988960248301525afa8015613380575f90614095575b67ffffffffffffffff915016801561408a5742116140805773ffffffffffffffffffffffffffffffffffffffff1690838203613f18575b505060035467ffffffffffffffff1642119250613f1391505057600890565b600190565b5f84815260066020908152604080832085845282528083208884529091528082205473ffffffffffffffffffffffffffffffffffffffff835291205467ffffffffffffffff918216908216818111614078575b5016944286109485613f98575b5050505050613f8a5780808080613ef4565b613f9357600590565b600690565b149350909183613fb1575b505050155f80808080613f78565b909192506040519160208301937fde3556650000000000000000000000000000000000000000000000000000000085526024840152604483015260448252613ffa606483612cdd565b62019f0a5a10614050576020925f925191620186a0fa60203d14165f5181614026575b505f8080613fa3565b7f96ba01c6afcee76a4500247d2d6e1795e9ddd743a0901c22035f5488c3c0b7ec9150145f61401d565b7f6bb1e2d2000000000000000000000000000000000000000000000000000000005f5260045ffd5b90505f613f6b565b5050505050600490565b505050505050600390565b506020813d6020116140ce575b816140af60209383612cdd565b8101031261023e576140c967ffffffffffffffff91613d7b565b613ebd565b3d91506140a2565b505050505050600790565b5061410d73ffffffffffffffffffffffffffffffffffffffff82165f52600560205260405f2054151590565b613e58565b5061413e73ffffffffffffffffffffffffffffffffffffffff83165f52600560205260405f2054151590565b613e51565b50614159865f52600560205260405f2054151590565b613e4a565b505050505050600290565b9092506080813d6080116141c1575b8161418560809383612cdd565b8101031261023e5780519073ffffffffffffffffffffffffffffffffffffffff8216820361023e5760406141b99101613d7b565b50915f613e0f565b3d9150614178565b7fffffffff00000000000000000000000000000000000000000000000000000000167f67e50233000000000000000000000000000000000000000000000000000000008114801561427b575b614275577f1f4a28090000000000000000000000000000000000000000000000000000000081036142465750600390565b7fc42cf535000000000000000000000000000000000000000000000000000000000361427157600190565b5f90565b50600190565b507f10c5d6ad000000000000000000000000000000000000000000000000000000008114614215565b60e0810151610100820151808217156143b7575b6f0d0088f51cbff34d258dd3db21a5d66b821191821561436b575b505015614344577fa000000000000000000000000000000000000000000000000000000000000000905b60406080820151928360801c606084015160801b17179260208301519060801b17910151906040519260208401526040830152606082015260608152612c91608082612cdd565b7f8000000000000000000000000000000000000000000000000000000000000000906142fd565b6f0d0088f51cbff34d258dd3db21a5d66b1491508161438d575b505f806142d3565b7fb23ba5c279c2895fb39869507b587b120f55ffff58a9ffffdcff7fffffffd5559150115f614385565b505060a081015160c08201516142b8565b60207fff000000000000000000000000000000000000000000000000000000000000009160019493805192839101825e019160f81b1681520190565b60219260209282527f0100000000000000000000000000000000000000000000000000000000000000838301528051928391018483015e01015f815290565b60219260209282527f0200000000000000000000000000000000000000000000000000000000000000838301528051928391018483015e01015f815290565b815160ff16906040518093602082019361449c91856143c8565b037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810184526144cc9084612cdd565b6040518091602082015f9052604082015f905280516020819201606084015e8101602001604081017e800000000000000000000000000000000000000000000000000000000000009052604281015f90528451908185604383015e01604001600381015f815250036003017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810182526145669082612cdd565b61456f90614c98565b91604051808483602083019161458492614404565b037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810182526145b49082612cdd565b6145bd90614c98565b90604051808386188360208301916145d492614443565b037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810182526146049082612cdd565b61460d90614c98565b936040518582186020820152604081017f030000000000000000000000000000000000000000000000000000000000000090528083518087604184015e8101602001602181015f815250036021017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101825261468a9082612cdd565b61469390614c98565b938492604051938493186020840152604083017f04000000000000000000000000000000000000000000000000000000000000009052518091604184015e8101602001602181015f815250036021017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810182526147119082612cdd565b61471a90614c98565b9261472491614ce2565b9161472e91614ce2565b61473791613a41565b5a604051916080835260a083016040526020830190805190602001600b608094fa3d60801416156147655790565b7fe69f8cb4000000000000000000000000000000000000000000000000000000005f52600b60045260245ffd5b8054821015612d9e575f5260205f2001905f90565b805f52600560205260405f2054155f146148315760045468010000000000000000811015612cb05761481a6147e58260018594016004556004614792565b81939154907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff9060031b92831b921b19161790565b9055600454905f52600560205260405f2055600190565b505f90565b92919260808151148015906148c9575b6148c15760809161485691613a41565b926101006040519161486960a084612cdd565b838352600b6020808501947fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe060a001368737970191fa60803d1416156148ab57565b90506040516148bb602082612cdd565b5f815290565b506060925050565b50608082511415614846565b9190916080815103614a2f576149f58361018092610120906148fa6040519283612cdd565b61010082526f024aa2b2f08f0a91260805272dc5105160208301527fc6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb860408301526f13e02b6052719f607dacd3a088274f6560608301527f596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e60808301526f0d1b3cc2c7027888be51d9ef691d77bc60a08301527fb679afda66c73f17f9ee3837a55024f78c71363275a75d75d86bab79f74782aa60c08301526f13fa4d4a0ad8b1ce186ed5061789213d60e08301527f993923066dddaf1040bc3ff59f825c78df74f2d75467e25e0f55f8a00fa030ed610100830152613b9d565b92510490818102918183041490151715610b3357815f91600f6020809551930191fa60203d14165f5181614a27575090565b600191501490565b5050505f90565b5f818152600560205260409020548015614b89577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8101818111610b3357600454907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8201918211610b3357818103614b51575b5050506004548015614b24577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff01614ae3816004614792565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff82549160031b1b191690556004555f5260056020525f6040812055600190565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603160045260245ffd5b614b73614b626147e5936004614792565b90549060031b1c9283926004614792565b90555f52600560205260405f20555f8080614aaa565b50505f90565b91614c49614c4f612c9194614c49614c8f957fffffffffffffffffffffffffffffffffffffffff0000000000000000000000006040519146602084015260601b16604082015260348152614be4605482612cdd565b60405190614bf3606083612cdd565b602182527f69632d7665746b642d626c7331322d3338312d67322d63616e69737465722d6960208301527f6400000000000000000000000000000000000000000000000000000000000000604083015283614ec6565b90615164565b9160405190614c5f604083612cdd565b601d82527f69632d7665746b642d626c7331322d3338312d67322d636f6e74657874000000602083015283614ec6565b61335d816142a4565b5f602091828151910160025afa60203d1416905f519115614cb557565b7fe69f8cb4000000000000000000000000000000000000000000000000000000005f52600260045260245ffd5b906030600591614dd360c160405192614cfc606085612cdd565b848452602084017f1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f62481527f1eabfffeb153ffffb9feffffffffaaab000000000000000000000000000000006040860152604051948592602084019960408b5260016040860152886060860152608085015260a08401527f010000000000000000000000000000000000000000000000000000000000000060c08401525180918484015e81015f8382015203017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101835282612cdd565b5a6040519483865260208601948593606088016040525192fa60303d141615614e9957608090614e466030604051809360208201965f88525180918484015e81015f8382015203017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101835282612cdd565b5a6040519383855260a08501604052601060208601935192fa60803d141615614e6c5790565b7fe69f8cb4000000000000000000000000000000000000000000000000000000005f52601060045260245ffd5b7fe69f8cb4000000000000000000000000000000000000000000000000000000005f52600560045260245ffd5b614ecf906142a4565b90805160405191829160208301947860000000000000000000000000000000000000000000000000865280516020819201602886015e83019060c01b7fffffffffffffffff00000000000000000000000000000000000000000000000016602882015281516020819301603083015e01602801600881015f9052036008017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018252614f7c9082612cdd565b825160ff1660405180946020820192614f9591846143c8565b037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018552614fc59085612cdd565b604051928392602084015f9052604084015f9052518091606085015e8201602001604081017e300000000000000000000000000000000000000000000000000000000000009052604281015f905284518092604383015e01604001600381015f815250036003017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101825261505b9082612cdd565b61506490614c98565b90604051808383602083019161507992614404565b037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810182526150a99082612cdd565b6150b290614c98565b918291604051928392189060208301916150cb92614443565b037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0810182526150fb9082612cdd565b61510490614c98565b60801c907001000000000000000000000000000000007f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000019109907f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001910890565b9061010090610120926152ab6020806040516151808882612cdd565b868152818101956f024aa2b2f08f0a91260805272dc5105187527fc6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb860408301526f13e02b6052719f607dacd3a088274f6560608301527f596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e60808301526f0ce5d527727d6e118cc9cdc6da2e351a60a08301527fadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e193548608b8280160c08301526f0606c4a02ea734cc32acd2b02bc28b9960e08301527fcb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79be888301528260405197889382808601998051918291018b5e850190600184830152518092604083015e0101908382015203018085520183612cdd565b5a90604051948486528501604052600e60208601935192fa6101003d1416156152d15790565b7fe69f8cb4000000000000000000000000000000000000000000000000000000005f52600e60045260245ffd145116d3e83d26c533545f64b08464e4bcc755f990a381efa89804212d4eef5f",
}

// KMSRegistry is an auto generated Go binding around an Ethereum contract.
type KMSRegistry struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *KMSRegistry) GetABI() abi.ABI {
	return c.abi
}

// NewKMSRegistry creates a new instance of KMSRegistry.
func NewKMSRegistry() *KMSRegistry {
	parsed, err := KMSRegistryMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &KMSRegistry{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *KMSRegistry) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address gateway_, address keyLog_, address governor_, uint64 delay_) returns()
func (kMSRegistry *KMSRegistry) PackConstructor(gateway_ common.Address, keyLog_ common.Address, governor_ common.Address, delay_ uint64) []byte {
	enc, err := kMSRegistry.abi.Pack("", gateway_, keyLog_, governor_, delay_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackANYAPP is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x21ddc881.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function ANY_APP() view returns(address)
func (kMSRegistry *KMSRegistry) PackANYAPP() []byte {
	enc, err := kMSRegistry.abi.Pack("ANY_APP")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackANYAPP is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x21ddc881.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function ANY_APP() view returns(address)
func (kMSRegistry *KMSRegistry) TryPackANYAPP() ([]byte, error) {
	return kMSRegistry.abi.Pack("ANY_APP")
}

// UnpackANYAPP is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x21ddc881.
//
// Solidity: function ANY_APP() view returns(address)
func (kMSRegistry *KMSRegistry) UnpackANYAPP(data []byte) (common.Address, error) {
	out, err := kMSRegistry.abi.Unpack("ANY_APP", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackActivateKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3f8adf30.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function activateKey(bytes32 keyId) returns()
func (kMSRegistry *KMSRegistry) PackActivateKey(keyId [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("activateKey", keyId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackActivateKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3f8adf30.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function activateKey(bytes32 keyId) returns()
func (kMSRegistry *KMSRegistry) TryPackActivateKey(keyId [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("activateKey", keyId)
}

// PackActiveIndexOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0be38419.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function activeIndexOf(bytes32 keyId) view returns(uint32)
func (kMSRegistry *KMSRegistry) PackActiveIndexOf(keyId [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("activeIndexOf", keyId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackActiveIndexOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0be38419.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function activeIndexOf(bytes32 keyId) view returns(uint32)
func (kMSRegistry *KMSRegistry) TryPackActiveIndexOf(keyId [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("activeIndexOf", keyId)
}

// UnpackActiveIndexOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x0be38419.
//
// Solidity: function activeIndexOf(bytes32 keyId) view returns(uint32)
func (kMSRegistry *KMSRegistry) UnpackActiveIndexOf(data []byte) (uint32, error) {
	out, err := kMSRegistry.abi.Unpack("activeIndexOf", data)
	if err != nil {
		return *new(uint32), err
	}
	out0 := *abi.ConvertType(out[0], new(uint32)).(*uint32)
	return out0, nil
}

// PackAnnounceDenial is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2aa9fe28.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function announceDenial(bytes32[] subjects) returns()
func (kMSRegistry *KMSRegistry) PackAnnounceDenial(subjects [][32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("announceDenial", subjects)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAnnounceDenial is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2aa9fe28.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function announceDenial(bytes32[] subjects) returns()
func (kMSRegistry *KMSRegistry) TryPackAnnounceDenial(subjects [][32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("announceDenial", subjects)
}

// PackCancel is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc4d252f5.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function cancel(bytes32 change) returns()
func (kMSRegistry *KMSRegistry) PackCancel(change [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("cancel", change)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackCancel is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc4d252f5.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function cancel(bytes32 change) returns()
func (kMSRegistry *KMSRegistry) TryPackCancel(change [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("cancel", change)
}

// PackDelay is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6a42b8f8.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function delay() view returns(uint64)
func (kMSRegistry *KMSRegistry) PackDelay() []byte {
	enc, err := kMSRegistry.abi.Pack("delay")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDelay is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6a42b8f8.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function delay() view returns(uint64)
func (kMSRegistry *KMSRegistry) TryPackDelay() ([]byte, error) {
	return kMSRegistry.abi.Pack("delay")
}

// UnpackDelay is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x6a42b8f8.
//
// Solidity: function delay() view returns(uint64)
func (kMSRegistry *KMSRegistry) UnpackDelay(data []byte) (uint64, error) {
	out, err := kMSRegistry.abi.Unpack("delay", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackDelegate is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xeb2ca17b.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function delegate(address to, address app, uint64 until) returns()
func (kMSRegistry *KMSRegistry) PackDelegate(to common.Address, app common.Address, until uint64) []byte {
	enc, err := kMSRegistry.abi.Pack("delegate", to, app, until)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDelegate is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xeb2ca17b.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function delegate(address to, address app, uint64 until) returns()
func (kMSRegistry *KMSRegistry) TryPackDelegate(to common.Address, app common.Address, until uint64) ([]byte, error) {
	return kMSRegistry.abi.Pack("delegate", to, app, until)
}

// PackDelegationOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x088e844d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function delegationOf(address delegator, address to, address app) view returns(uint64 until)
func (kMSRegistry *KMSRegistry) PackDelegationOf(delegator common.Address, to common.Address, app common.Address) []byte {
	enc, err := kMSRegistry.abi.Pack("delegationOf", delegator, to, app)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDelegationOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x088e844d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function delegationOf(address delegator, address to, address app) view returns(uint64 until)
func (kMSRegistry *KMSRegistry) TryPackDelegationOf(delegator common.Address, to common.Address, app common.Address) ([]byte, error) {
	return kMSRegistry.abi.Pack("delegationOf", delegator, to, app)
}

// UnpackDelegationOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x088e844d.
//
// Solidity: function delegationOf(address delegator, address to, address app) view returns(uint64 until)
func (kMSRegistry *KMSRegistry) UnpackDelegationOf(data []byte) (uint64, error) {
	out, err := kMSRegistry.abi.Unpack("delegationOf", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackDeny is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x5009cb4a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function deny(bytes32[] subjects) returns()
func (kMSRegistry *KMSRegistry) PackDeny(subjects [][32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("deny", subjects)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDeny is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x5009cb4a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function deny(bytes32[] subjects) returns()
func (kMSRegistry *KMSRegistry) TryPackDeny(subjects [][32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("deny", subjects)
}

// PackExecutableAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7f47e83a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function executableAt(bytes32 change) view returns(uint64)
func (kMSRegistry *KMSRegistry) PackExecutableAt(change [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("executableAt", change)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackExecutableAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7f47e83a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function executableAt(bytes32 change) view returns(uint64)
func (kMSRegistry *KMSRegistry) TryPackExecutableAt(change [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("executableAt", change)
}

// UnpackExecutableAt is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x7f47e83a.
//
// Solidity: function executableAt(bytes32 change) view returns(uint64)
func (kMSRegistry *KMSRegistry) UnpackExecutableAt(data []byte) (uint64, error) {
	out, err := kMSRegistry.abi.Unpack("executableAt", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackExecute is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x09c5eabe.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function execute(bytes action) returns()
func (kMSRegistry *KMSRegistry) PackExecute(action []byte) []byte {
	enc, err := kMSRegistry.abi.Pack("execute", action)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackExecute is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x09c5eabe.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function execute(bytes action) returns()
func (kMSRegistry *KMSRegistry) TryPackExecute(action []byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("execute", action)
}

// PackFirstInvalid is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x57b0bb80.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function firstInvalid((bytes32,bytes32,bytes)[] attestations) view returns(uint256 index)
func (kMSRegistry *KMSRegistry) PackFirstInvalid(attestations []Attestation) []byte {
	enc, err := kMSRegistry.abi.Pack("firstInvalid", attestations)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackFirstInvalid is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x57b0bb80.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function firstInvalid((bytes32,bytes32,bytes)[] attestations) view returns(uint256 index)
func (kMSRegistry *KMSRegistry) TryPackFirstInvalid(attestations []Attestation) ([]byte, error) {
	return kMSRegistry.abi.Pack("firstInvalid", attestations)
}

// UnpackFirstInvalid is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x57b0bb80.
//
// Solidity: function firstInvalid((bytes32,bytes32,bytes)[] attestations) view returns(uint256 index)
func (kMSRegistry *KMSRegistry) UnpackFirstInvalid(data []byte) (*big.Int, error) {
	out, err := kMSRegistry.abi.Unpack("firstInvalid", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function gateway() view returns(address)
func (kMSRegistry *KMSRegistry) PackGateway() []byte {
	enc, err := kMSRegistry.abi.Pack("gateway")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function gateway() view returns(address)
func (kMSRegistry *KMSRegistry) TryPackGateway() ([]byte, error) {
	return kMSRegistry.abi.Pack("gateway")
}

// UnpackGateway is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x116191b6.
//
// Solidity: function gateway() view returns(address)
func (kMSRegistry *KMSRegistry) UnpackGateway(data []byte) (common.Address, error) {
	out, err := kMSRegistry.abi.Unpack("gateway", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0c340a24.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function governor() view returns(address)
func (kMSRegistry *KMSRegistry) PackGovernor() []byte {
	enc, err := kMSRegistry.abi.Pack("governor")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0c340a24.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function governor() view returns(address)
func (kMSRegistry *KMSRegistry) TryPackGovernor() ([]byte, error) {
	return kMSRegistry.abi.Pack("governor")
}

// UnpackGovernor is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x0c340a24.
//
// Solidity: function governor() view returns(address)
func (kMSRegistry *KMSRegistry) UnpackGovernor(data []byte) (common.Address, error) {
	out, err := kMSRegistry.abi.Unpack("governor", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackIndexOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6f4ce56a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function indexOf(bytes32 keyId) view returns(uint32)
func (kMSRegistry *KMSRegistry) PackIndexOf(keyId [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("indexOf", keyId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackIndexOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6f4ce56a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function indexOf(bytes32 keyId) view returns(uint32)
func (kMSRegistry *KMSRegistry) TryPackIndexOf(keyId [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("indexOf", keyId)
}

// UnpackIndexOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x6f4ce56a.
//
// Solidity: function indexOf(bytes32 keyId) view returns(uint32)
func (kMSRegistry *KMSRegistry) UnpackIndexOf(data []byte) (uint32, error) {
	out, err := kMSRegistry.abi.Unpack("indexOf", data)
	if err != nil {
		return *new(uint32), err
	}
	out0 := *abi.ConvertType(out[0], new(uint32)).(*uint32)
	return out0, nil
}

// PackInvalidatePermitsBefore is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xcecf5f5c.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function invalidatePermitsBefore(uint64 time) returns()
func (kMSRegistry *KMSRegistry) PackInvalidatePermitsBefore(time uint64) []byte {
	enc, err := kMSRegistry.abi.Pack("invalidatePermitsBefore", time)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackInvalidatePermitsBefore is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xcecf5f5c.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function invalidatePermitsBefore(uint64 time) returns()
func (kMSRegistry *KMSRegistry) TryPackInvalidatePermitsBefore(time uint64) ([]byte, error) {
	return kMSRegistry.abi.Pack("invalidatePermitsBefore", time)
}

// PackIsDenied is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xe820e284.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function isDenied(bytes32 subject) view returns(bool)
func (kMSRegistry *KMSRegistry) PackIsDenied(subject [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("isDenied", subject)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackIsDenied is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xe820e284.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function isDenied(bytes32 subject) view returns(bool)
func (kMSRegistry *KMSRegistry) TryPackIsDenied(subject [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("isDenied", subject)
}

// UnpackIsDenied is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xe820e284.
//
// Solidity: function isDenied(bytes32 subject) view returns(bool)
func (kMSRegistry *KMSRegistry) UnpackIsDenied(data []byte) (bool, error) {
	out, err := kMSRegistry.abi.Unpack("isDenied", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackKeyCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xfac750e0.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyCount() view returns(uint32)
func (kMSRegistry *KMSRegistry) PackKeyCount() []byte {
	enc, err := kMSRegistry.abi.Pack("keyCount")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xfac750e0.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyCount() view returns(uint32)
func (kMSRegistry *KMSRegistry) TryPackKeyCount() ([]byte, error) {
	return kMSRegistry.abi.Pack("keyCount")
}

// UnpackKeyCount is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xfac750e0.
//
// Solidity: function keyCount() view returns(uint32)
func (kMSRegistry *KMSRegistry) UnpackKeyCount(data []byte) (uint32, error) {
	out, err := kMSRegistry.abi.Unpack("keyCount", data)
	if err != nil {
		return *new(uint32), err
	}
	out0 := *abi.ConvertType(out[0], new(uint32)).(*uint32)
	return out0, nil
}

// PackKeyIdAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x707f23c4.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyIdAt(uint32 index) view returns(bytes32)
func (kMSRegistry *KMSRegistry) PackKeyIdAt(index uint32) []byte {
	enc, err := kMSRegistry.abi.Pack("keyIdAt", index)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyIdAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x707f23c4.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyIdAt(uint32 index) view returns(bytes32)
func (kMSRegistry *KMSRegistry) TryPackKeyIdAt(index uint32) ([]byte, error) {
	return kMSRegistry.abi.Pack("keyIdAt", index)
}

// UnpackKeyIdAt is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x707f23c4.
//
// Solidity: function keyIdAt(uint32 index) view returns(bytes32)
func (kMSRegistry *KMSRegistry) UnpackKeyIdAt(data []byte) ([32]byte, error) {
	out, err := kMSRegistry.abi.Unpack("keyIdAt", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackKeyLog is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x81de60a6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyLog() view returns(address)
func (kMSRegistry *KMSRegistry) PackKeyLog() []byte {
	enc, err := kMSRegistry.abi.Pack("keyLog")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyLog is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x81de60a6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyLog() view returns(address)
func (kMSRegistry *KMSRegistry) TryPackKeyLog() ([]byte, error) {
	return kMSRegistry.abi.Pack("keyLog")
}

// UnpackKeyLog is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x81de60a6.
//
// Solidity: function keyLog() view returns(address)
func (kMSRegistry *KMSRegistry) UnpackKeyLog(data []byte) (common.Address, error) {
	out, err := kMSRegistry.abi.Unpack("keyLog", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackKeyOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdf78bce2.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyOf(bytes32 keyId) view returns((bytes32,uint32,uint8,uint64,address,uint128,bytes32,address,bytes,bytes,bytes,bytes) key)
func (kMSRegistry *KMSRegistry) PackKeyOf(keyId [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("keyOf", keyId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdf78bce2.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyOf(bytes32 keyId) view returns((bytes32,uint32,uint8,uint64,address,uint128,bytes32,address,bytes,bytes,bytes,bytes) key)
func (kMSRegistry *KMSRegistry) TryPackKeyOf(keyId [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("keyOf", keyId)
}

// UnpackKeyOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdf78bce2.
//
// Solidity: function keyOf(bytes32 keyId) view returns((bytes32,uint32,uint8,uint64,address,uint128,bytes32,address,bytes,bytes,bytes,bytes) key)
func (kMSRegistry *KMSRegistry) UnpackKeyOf(data []byte) (Key, error) {
	out, err := kMSRegistry.abi.Unpack("keyOf", data)
	if err != nil {
		return *new(Key), err
	}
	out0 := *abi.ConvertType(out[0], new(Key)).(*Key)
	return out0, nil
}

// PackKeys is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x307540f6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keys() view returns((bytes32,uint32,uint8,uint64,address,uint128,bytes32,address,bytes,bytes,bytes,bytes)[] all)
func (kMSRegistry *KMSRegistry) PackKeys() []byte {
	enc, err := kMSRegistry.abi.Pack("keys")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeys is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x307540f6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keys() view returns((bytes32,uint32,uint8,uint64,address,uint128,bytes32,address,bytes,bytes,bytes,bytes)[] all)
func (kMSRegistry *KMSRegistry) TryPackKeys() ([]byte, error) {
	return kMSRegistry.abi.Pack("keys")
}

// UnpackKeys is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x307540f6.
//
// Solidity: function keys() view returns((bytes32,uint32,uint8,uint64,address,uint128,bytes32,address,bytes,bytes,bytes,bytes)[] all)
func (kMSRegistry *KMSRegistry) UnpackKeys(data []byte) ([]Key, error) {
	out, err := kMSRegistry.abi.Unpack("keys", data)
	if err != nil {
		return *new([]Key), err
	}
	out0 := *abi.ConvertType(out[0], new([]Key)).(*[]Key)
	return out0, nil
}

// PackLiftDenial is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xec61230a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function liftDenial(bytes32[] subjects) returns()
func (kMSRegistry *KMSRegistry) PackLiftDenial(subjects [][32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("liftDenial", subjects)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackLiftDenial is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xec61230a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function liftDenial(bytes32[] subjects) returns()
func (kMSRegistry *KMSRegistry) TryPackLiftDenial(subjects [][32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("liftDenial", subjects)
}

// PackPairingGas is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb4d84611.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function pairingGas() view returns(uint64)
func (kMSRegistry *KMSRegistry) PackPairingGas() []byte {
	enc, err := kMSRegistry.abi.Pack("pairingGas")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPairingGas is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb4d84611.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function pairingGas() view returns(uint64)
func (kMSRegistry *KMSRegistry) TryPackPairingGas() ([]byte, error) {
	return kMSRegistry.abi.Pack("pairingGas")
}

// UnpackPairingGas is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xb4d84611.
//
// Solidity: function pairingGas() view returns(uint64)
func (kMSRegistry *KMSRegistry) UnpackPairingGas(data []byte) (uint64, error) {
	out, err := kMSRegistry.abi.Unpack("pairingGas", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackPause is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8456cb59.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function pause() returns()
func (kMSRegistry *KMSRegistry) PackPause() []byte {
	enc, err := kMSRegistry.abi.Pack("pause")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPause is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8456cb59.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function pause() returns()
func (kMSRegistry *KMSRegistry) TryPackPause() ([]byte, error) {
	return kMSRegistry.abi.Pack("pause")
}

// PackPausedUntil is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xda748b10.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function pausedUntil() view returns(uint64)
func (kMSRegistry *KMSRegistry) PackPausedUntil() []byte {
	enc, err := kMSRegistry.abi.Pack("pausedUntil")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPausedUntil is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xda748b10.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function pausedUntil() view returns(uint64)
func (kMSRegistry *KMSRegistry) TryPackPausedUntil() ([]byte, error) {
	return kMSRegistry.abi.Pack("pausedUntil")
}

// UnpackPausedUntil is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xda748b10.
//
// Solidity: function pausedUntil() view returns(uint64)
func (kMSRegistry *KMSRegistry) UnpackPausedUntil(data []byte) (uint64, error) {
	out, err := kMSRegistry.abi.Unpack("pausedUntil", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackPolicy is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0505c8c9.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function policy() view returns(bool paused, bytes32[] denied)
func (kMSRegistry *KMSRegistry) PackPolicy() []byte {
	enc, err := kMSRegistry.abi.Pack("policy")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPolicy is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0505c8c9.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function policy() view returns(bool paused, bytes32[] denied)
func (kMSRegistry *KMSRegistry) TryPackPolicy() ([]byte, error) {
	return kMSRegistry.abi.Pack("policy")
}

// PolicyOutput serves as a container for the return parameters of contract
// method Policy.
type PolicyOutput struct {
	Paused bool
	Denied [][32]byte
}

// UnpackPolicy is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x0505c8c9.
//
// Solidity: function policy() view returns(bool paused, bytes32[] denied)
func (kMSRegistry *KMSRegistry) UnpackPolicy(data []byte) (PolicyOutput, error) {
	out, err := kMSRegistry.abi.Unpack("policy", data)
	outstruct := new(PolicyOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.Paused = *abi.ConvertType(out[0], new(bool)).(*bool)
	outstruct.Denied = *abi.ConvertType(out[1], new([][32]byte)).(*[][32]byte)
	return *outstruct, nil
}

// PackPriceAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7896566f.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function priceAt(uint32 index) view returns(bytes32 keyId, uint128 feeRate)
func (kMSRegistry *KMSRegistry) PackPriceAt(index uint32) []byte {
	enc, err := kMSRegistry.abi.Pack("priceAt", index)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPriceAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7896566f.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function priceAt(uint32 index) view returns(bytes32 keyId, uint128 feeRate)
func (kMSRegistry *KMSRegistry) TryPackPriceAt(index uint32) ([]byte, error) {
	return kMSRegistry.abi.Pack("priceAt", index)
}

// PriceAtOutput serves as a container for the return parameters of contract
// method PriceAt.
type PriceAtOutput struct {
	KeyId   [32]byte
	FeeRate *big.Int
}

// UnpackPriceAt is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x7896566f.
//
// Solidity: function priceAt(uint32 index) view returns(bytes32 keyId, uint128 feeRate)
func (kMSRegistry *KMSRegistry) UnpackPriceAt(data []byte) (PriceAtOutput, error) {
	out, err := kMSRegistry.abi.Unpack("priceAt", data)
	outstruct := new(PriceAtOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.KeyId = *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	outstruct.FeeRate = abi.ConvertType(out[1], new(big.Int)).(*big.Int)
	return *outstruct, nil
}

// PackRetireKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x67e50233.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function retireKey(bytes32 keyId) returns()
func (kMSRegistry *KMSRegistry) PackRetireKey(keyId [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("retireKey", keyId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRetireKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x67e50233.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function retireKey(bytes32 keyId) returns()
func (kMSRegistry *KMSRegistry) TryPackRetireKey(keyId [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("retireKey", keyId)
}

// PackSchedule is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb26e34d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function schedule(bytes action) returns(bytes32 change)
func (kMSRegistry *KMSRegistry) PackSchedule(action []byte) []byte {
	enc, err := kMSRegistry.abi.Pack("schedule", action)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSchedule is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb26e34d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function schedule(bytes action) returns(bytes32 change)
func (kMSRegistry *KMSRegistry) TryPackSchedule(action []byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("schedule", action)
}

// UnpackSchedule is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdb26e34d.
//
// Solidity: function schedule(bytes action) returns(bytes32 change)
func (kMSRegistry *KMSRegistry) UnpackSchedule(data []byte) ([32]byte, error) {
	out, err := kMSRegistry.abi.Unpack("schedule", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackSetFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1f4a2809.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function setFee(bytes32 keyId, address treasury, uint128 feeRate) returns()
func (kMSRegistry *KMSRegistry) PackSetFee(keyId [32]byte, treasury common.Address, feeRate *big.Int) []byte {
	enc, err := kMSRegistry.abi.Pack("setFee", keyId, treasury, feeRate)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSetFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1f4a2809.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function setFee(bytes32 keyId, address treasury, uint128 feeRate) returns()
func (kMSRegistry *KMSRegistry) TryPackSetFee(keyId [32]byte, treasury common.Address, feeRate *big.Int) ([]byte, error) {
	return kMSRegistry.abi.Pack("setFee", keyId, treasury, feeRate)
}

// PackSetGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc42cf535.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function setGovernor(address governor_) returns()
func (kMSRegistry *KMSRegistry) PackSetGovernor(governor common.Address) []byte {
	enc, err := kMSRegistry.abi.Pack("setGovernor", governor)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSetGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc42cf535.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function setGovernor(address governor_) returns()
func (kMSRegistry *KMSRegistry) TryPackSetGovernor(governor common.Address) ([]byte, error) {
	return kMSRegistry.abi.Pack("setGovernor", governor)
}

// PackSetPairingGas is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x10c5d6ad.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function setPairingGas(uint64 pairingGas_) returns()
func (kMSRegistry *KMSRegistry) PackSetPairingGas(pairingGas uint64) []byte {
	enc, err := kMSRegistry.abi.Pack("setPairingGas", pairingGas)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSetPairingGas is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x10c5d6ad.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function setPairingGas(uint64 pairingGas_) returns()
func (kMSRegistry *KMSRegistry) TryPackSetPairingGas(pairingGas uint64) ([]byte, error) {
	return kMSRegistry.abi.Pack("setPairingGas", pairingGas)
}

// PackStageKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xed4c1615.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function stageKey((bytes32,bytes,bytes,bytes32,address,bytes32,bytes,address,uint128) config) returns()
func (kMSRegistry *KMSRegistry) PackStageKey(config KeyConfig) []byte {
	enc, err := kMSRegistry.abi.Pack("stageKey", config)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackStageKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xed4c1615.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function stageKey((bytes32,bytes,bytes,bytes32,address,bytes32,bytes,address,uint128) config) returns()
func (kMSRegistry *KMSRegistry) TryPackStageKey(config KeyConfig) ([]byte, error) {
	return kMSRegistry.abi.Pack("stageKey", config)
}

// PackTreasuryOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x9df4efa5.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function treasuryOf(bytes32 keyId) view returns(address)
func (kMSRegistry *KMSRegistry) PackTreasuryOf(keyId [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("treasuryOf", keyId)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackTreasuryOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x9df4efa5.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function treasuryOf(bytes32 keyId) view returns(address)
func (kMSRegistry *KMSRegistry) TryPackTreasuryOf(keyId [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("treasuryOf", keyId)
}

// UnpackTreasuryOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x9df4efa5.
//
// Solidity: function treasuryOf(bytes32 keyId) view returns(address)
func (kMSRegistry *KMSRegistry) UnpackTreasuryOf(data []byte) (common.Address, error) {
	out, err := kMSRegistry.abi.Unpack("treasuryOf", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackUnpause is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3f4ba83a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function unpause() returns()
func (kMSRegistry *KMSRegistry) PackUnpause() []byte {
	enc, err := kMSRegistry.abi.Pack("unpause")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackUnpause is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3f4ba83a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function unpause() returns()
func (kMSRegistry *KMSRegistry) TryPackUnpause() ([]byte, error) {
	return kMSRegistry.abi.Pack("unpause")
}

// PackUserAccess is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6777c458.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function userAccess(address user, address delegator, bytes32[] handles, bytes32 permit) view returns(uint8[] access, uint64 permitsFrom, bool isVoid, uint64 time)
func (kMSRegistry *KMSRegistry) PackUserAccess(user common.Address, delegator common.Address, handles [][32]byte, permit [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("userAccess", user, delegator, handles, permit)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackUserAccess is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6777c458.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function userAccess(address user, address delegator, bytes32[] handles, bytes32 permit) view returns(uint8[] access, uint64 permitsFrom, bool isVoid, uint64 time)
func (kMSRegistry *KMSRegistry) TryPackUserAccess(user common.Address, delegator common.Address, handles [][32]byte, permit [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("userAccess", user, delegator, handles, permit)
}

// UserAccessOutput serves as a container for the return parameters of contract
// method UserAccess.
type UserAccessOutput struct {
	Access      []uint8
	PermitsFrom uint64
	IsVoid      bool
	Time        uint64
}

// UnpackUserAccess is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x6777c458.
//
// Solidity: function userAccess(address user, address delegator, bytes32[] handles, bytes32 permit) view returns(uint8[] access, uint64 permitsFrom, bool isVoid, uint64 time)
func (kMSRegistry *KMSRegistry) UnpackUserAccess(data []byte) (UserAccessOutput, error) {
	out, err := kMSRegistry.abi.Unpack("userAccess", data)
	outstruct := new(UserAccessOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.Access = *abi.ConvertType(out[0], new([]uint8)).(*[]uint8)
	outstruct.PermitsFrom = *abi.ConvertType(out[1], new(uint64)).(*uint64)
	outstruct.IsVoid = *abi.ConvertType(out[2], new(bool)).(*bool)
	outstruct.Time = *abi.ConvertType(out[3], new(uint64)).(*uint64)
	return *outstruct, nil
}

// PackVerifyNumber is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x54e79597.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function verifyNumber(bytes32 keyId, bytes32 id, bytes signature, bytes32 number) view returns(bool)
func (kMSRegistry *KMSRegistry) PackVerifyNumber(keyId [32]byte, id [32]byte, signature []byte, number [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("verifyNumber", keyId, id, signature, number)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackVerifyNumber is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x54e79597.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function verifyNumber(bytes32 keyId, bytes32 id, bytes signature, bytes32 number) view returns(bool)
func (kMSRegistry *KMSRegistry) TryPackVerifyNumber(keyId [32]byte, id [32]byte, signature []byte, number [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("verifyNumber", keyId, id, signature, number)
}

// UnpackVerifyNumber is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x54e79597.
//
// Solidity: function verifyNumber(bytes32 keyId, bytes32 id, bytes signature, bytes32 number) view returns(bool)
func (kMSRegistry *KMSRegistry) UnpackVerifyNumber(data []byte) (bool, error) {
	out, err := kMSRegistry.abi.Unpack("verifyNumber", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackVerifyQuorum is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xfb2cb35e.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function verifyQuorum(bytes32 keyId, bytes32 id, bytes attestation) view returns(bool)
func (kMSRegistry *KMSRegistry) PackVerifyQuorum(keyId [32]byte, id [32]byte, attestation []byte) []byte {
	enc, err := kMSRegistry.abi.Pack("verifyQuorum", keyId, id, attestation)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackVerifyQuorum is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xfb2cb35e.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function verifyQuorum(bytes32 keyId, bytes32 id, bytes attestation) view returns(bool)
func (kMSRegistry *KMSRegistry) TryPackVerifyQuorum(keyId [32]byte, id [32]byte, attestation []byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("verifyQuorum", keyId, id, attestation)
}

// UnpackVerifyQuorum is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xfb2cb35e.
//
// Solidity: function verifyQuorum(bytes32 keyId, bytes32 id, bytes attestation) view returns(bool)
func (kMSRegistry *KMSRegistry) UnpackVerifyQuorum(data []byte) (bool, error) {
	out, err := kMSRegistry.abi.Unpack("verifyQuorum", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackVoidPermit is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0e721ce1.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function voidPermit(bytes32 permit) returns()
func (kMSRegistry *KMSRegistry) PackVoidPermit(permit [32]byte) []byte {
	enc, err := kMSRegistry.abi.Pack("voidPermit", permit)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackVoidPermit is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0e721ce1.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function voidPermit(bytes32 permit) returns()
func (kMSRegistry *KMSRegistry) TryPackVoidPermit(permit [32]byte) ([]byte, error) {
	return kMSRegistry.abi.Pack("voidPermit", permit)
}

// KMSRegistryChangeCancelled represents a ChangeCancelled event raised by the KMSRegistry contract.
type KMSRegistryChangeCancelled struct {
	Change [32]byte
	Raw    *types.Log // Blockchain specific contextual infos
}

const KMSRegistryChangeCancelledEventName = "ChangeCancelled"

// ContractEventName returns the user-defined event name.
func (KMSRegistryChangeCancelled) ContractEventName() string {
	return KMSRegistryChangeCancelledEventName
}

// UnpackChangeCancelledEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event ChangeCancelled(bytes32 indexed change)
func (kMSRegistry *KMSRegistry) UnpackChangeCancelledEvent(log *types.Log) (*KMSRegistryChangeCancelled, error) {
	event := "ChangeCancelled"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryChangeCancelled)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryChangeScheduled represents a ChangeScheduled event raised by the KMSRegistry contract.
type KMSRegistryChangeScheduled struct {
	Change       [32]byte
	Action       []byte
	ExecutableAt uint64
	Raw          *types.Log // Blockchain specific contextual infos
}

const KMSRegistryChangeScheduledEventName = "ChangeScheduled"

// ContractEventName returns the user-defined event name.
func (KMSRegistryChangeScheduled) ContractEventName() string {
	return KMSRegistryChangeScheduledEventName
}

// UnpackChangeScheduledEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event ChangeScheduled(bytes32 indexed change, bytes action, uint64 executableAt)
func (kMSRegistry *KMSRegistry) UnpackChangeScheduledEvent(log *types.Log) (*KMSRegistryChangeScheduled, error) {
	event := "ChangeScheduled"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryChangeScheduled)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryDelegated represents a Delegated event raised by the KMSRegistry contract.
type KMSRegistryDelegated struct {
	Delegator common.Address
	Delegate  common.Address
	App       common.Address
	Until     uint64
	Raw       *types.Log // Blockchain specific contextual infos
}

const KMSRegistryDelegatedEventName = "Delegated"

// ContractEventName returns the user-defined event name.
func (KMSRegistryDelegated) ContractEventName() string {
	return KMSRegistryDelegatedEventName
}

// UnpackDelegatedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Delegated(address indexed delegator, address indexed delegate, address indexed app, uint64 until)
func (kMSRegistry *KMSRegistry) UnpackDelegatedEvent(log *types.Log) (*KMSRegistryDelegated, error) {
	event := "Delegated"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryDelegated)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryDenialAnnounced represents a DenialAnnounced event raised by the KMSRegistry contract.
type KMSRegistryDenialAnnounced struct {
	Subject      [32]byte
	ExecutableAt uint64
	Raw          *types.Log // Blockchain specific contextual infos
}

const KMSRegistryDenialAnnouncedEventName = "DenialAnnounced"

// ContractEventName returns the user-defined event name.
func (KMSRegistryDenialAnnounced) ContractEventName() string {
	return KMSRegistryDenialAnnouncedEventName
}

// UnpackDenialAnnouncedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event DenialAnnounced(bytes32 indexed subject, uint64 executableAt)
func (kMSRegistry *KMSRegistry) UnpackDenialAnnouncedEvent(log *types.Log) (*KMSRegistryDenialAnnounced, error) {
	event := "DenialAnnounced"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryDenialAnnounced)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryDenialLifted represents a DenialLifted event raised by the KMSRegistry contract.
type KMSRegistryDenialLifted struct {
	Subject [32]byte
	Raw     *types.Log // Blockchain specific contextual infos
}

const KMSRegistryDenialLiftedEventName = "DenialLifted"

// ContractEventName returns the user-defined event name.
func (KMSRegistryDenialLifted) ContractEventName() string {
	return KMSRegistryDenialLiftedEventName
}

// UnpackDenialLiftedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event DenialLifted(bytes32 indexed subject)
func (kMSRegistry *KMSRegistry) UnpackDenialLiftedEvent(log *types.Log) (*KMSRegistryDenialLifted, error) {
	event := "DenialLifted"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryDenialLifted)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryDenied represents a Denied event raised by the KMSRegistry contract.
type KMSRegistryDenied struct {
	Subject [32]byte
	Raw     *types.Log // Blockchain specific contextual infos
}

const KMSRegistryDeniedEventName = "Denied"

// ContractEventName returns the user-defined event name.
func (KMSRegistryDenied) ContractEventName() string {
	return KMSRegistryDeniedEventName
}

// UnpackDeniedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Denied(bytes32 indexed subject)
func (kMSRegistry *KMSRegistry) UnpackDeniedEvent(log *types.Log) (*KMSRegistryDenied, error) {
	event := "Denied"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryDenied)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryFeeChanged represents a FeeChanged event raised by the KMSRegistry contract.
type KMSRegistryFeeChanged struct {
	KeyId    [32]byte
	Treasury common.Address
	FeeRate  *big.Int
	Raw      *types.Log // Blockchain specific contextual infos
}

const KMSRegistryFeeChangedEventName = "FeeChanged"

// ContractEventName returns the user-defined event name.
func (KMSRegistryFeeChanged) ContractEventName() string {
	return KMSRegistryFeeChangedEventName
}

// UnpackFeeChangedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event FeeChanged(bytes32 indexed keyId, address treasury, uint128 feeRate)
func (kMSRegistry *KMSRegistry) UnpackFeeChangedEvent(log *types.Log) (*KMSRegistryFeeChanged, error) {
	event := "FeeChanged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryFeeChanged)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryGovernorChanged represents a GovernorChanged event raised by the KMSRegistry contract.
type KMSRegistryGovernorChanged struct {
	Governor common.Address
	Raw      *types.Log // Blockchain specific contextual infos
}

const KMSRegistryGovernorChangedEventName = "GovernorChanged"

// ContractEventName returns the user-defined event name.
func (KMSRegistryGovernorChanged) ContractEventName() string {
	return KMSRegistryGovernorChangedEventName
}

// UnpackGovernorChangedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event GovernorChanged(address governor)
func (kMSRegistry *KMSRegistry) UnpackGovernorChangedEvent(log *types.Log) (*KMSRegistryGovernorChanged, error) {
	event := "GovernorChanged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryGovernorChanged)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryKeyActivated represents a KeyActivated event raised by the KMSRegistry contract.
type KMSRegistryKeyActivated struct {
	KeyId [32]byte
	Raw   *types.Log // Blockchain specific contextual infos
}

const KMSRegistryKeyActivatedEventName = "KeyActivated"

// ContractEventName returns the user-defined event name.
func (KMSRegistryKeyActivated) ContractEventName() string {
	return KMSRegistryKeyActivatedEventName
}

// UnpackKeyActivatedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event KeyActivated(bytes32 indexed keyId)
func (kMSRegistry *KMSRegistry) UnpackKeyActivatedEvent(log *types.Log) (*KMSRegistryKeyActivated, error) {
	event := "KeyActivated"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryKeyActivated)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryKeyRetired represents a KeyRetired event raised by the KMSRegistry contract.
type KMSRegistryKeyRetired struct {
	KeyId [32]byte
	Raw   *types.Log // Blockchain specific contextual infos
}

const KMSRegistryKeyRetiredEventName = "KeyRetired"

// ContractEventName returns the user-defined event name.
func (KMSRegistryKeyRetired) ContractEventName() string {
	return KMSRegistryKeyRetiredEventName
}

// UnpackKeyRetiredEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event KeyRetired(bytes32 indexed keyId)
func (kMSRegistry *KMSRegistry) UnpackKeyRetiredEvent(log *types.Log) (*KMSRegistryKeyRetired, error) {
	event := "KeyRetired"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryKeyRetired)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryKeyStaged represents a KeyStaged event raised by the KMSRegistry contract.
type KMSRegistryKeyStaged struct {
	KeyId         [32]byte
	Ceremony      [32]byte
	Proposer      common.Address
	Result        [32]byte
	Mpk           []byte
	ActivatableAt uint64
	Raw           *types.Log // Blockchain specific contextual infos
}

const KMSRegistryKeyStagedEventName = "KeyStaged"

// ContractEventName returns the user-defined event name.
func (KMSRegistryKeyStaged) ContractEventName() string {
	return KMSRegistryKeyStagedEventName
}

// UnpackKeyStagedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event KeyStaged(bytes32 indexed keyId, bytes32 indexed ceremony, address proposer, bytes32 result, bytes mpk, uint64 activatableAt)
func (kMSRegistry *KMSRegistry) UnpackKeyStagedEvent(log *types.Log) (*KMSRegistryKeyStaged, error) {
	event := "KeyStaged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryKeyStaged)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryPairingGasChanged represents a PairingGasChanged event raised by the KMSRegistry contract.
type KMSRegistryPairingGasChanged struct {
	PairingGas uint64
	Raw        *types.Log // Blockchain specific contextual infos
}

const KMSRegistryPairingGasChangedEventName = "PairingGasChanged"

// ContractEventName returns the user-defined event name.
func (KMSRegistryPairingGasChanged) ContractEventName() string {
	return KMSRegistryPairingGasChangedEventName
}

// UnpackPairingGasChangedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event PairingGasChanged(uint64 pairingGas)
func (kMSRegistry *KMSRegistry) UnpackPairingGasChangedEvent(log *types.Log) (*KMSRegistryPairingGasChanged, error) {
	event := "PairingGasChanged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryPairingGasChanged)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryPaused represents a Paused event raised by the KMSRegistry contract.
type KMSRegistryPaused struct {
	Until uint64
	Raw   *types.Log // Blockchain specific contextual infos
}

const KMSRegistryPausedEventName = "Paused"

// ContractEventName returns the user-defined event name.
func (KMSRegistryPaused) ContractEventName() string {
	return KMSRegistryPausedEventName
}

// UnpackPausedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Paused(uint64 until)
func (kMSRegistry *KMSRegistry) UnpackPausedEvent(log *types.Log) (*KMSRegistryPaused, error) {
	event := "Paused"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryPaused)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryPermitVoided represents a PermitVoided event raised by the KMSRegistry contract.
type KMSRegistryPermitVoided struct {
	User   common.Address
	Permit [32]byte
	Raw    *types.Log // Blockchain specific contextual infos
}

const KMSRegistryPermitVoidedEventName = "PermitVoided"

// ContractEventName returns the user-defined event name.
func (KMSRegistryPermitVoided) ContractEventName() string {
	return KMSRegistryPermitVoidedEventName
}

// UnpackPermitVoidedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event PermitVoided(address indexed user, bytes32 indexed permit)
func (kMSRegistry *KMSRegistry) UnpackPermitVoidedEvent(log *types.Log) (*KMSRegistryPermitVoided, error) {
	event := "PermitVoided"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryPermitVoided)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryPermitsInvalidated represents a PermitsInvalidated event raised by the KMSRegistry contract.
type KMSRegistryPermitsInvalidated struct {
	User   common.Address
	Before uint64
	Raw    *types.Log // Blockchain specific contextual infos
}

const KMSRegistryPermitsInvalidatedEventName = "PermitsInvalidated"

// ContractEventName returns the user-defined event name.
func (KMSRegistryPermitsInvalidated) ContractEventName() string {
	return KMSRegistryPermitsInvalidatedEventName
}

// UnpackPermitsInvalidatedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event PermitsInvalidated(address indexed user, uint64 before)
func (kMSRegistry *KMSRegistry) UnpackPermitsInvalidatedEvent(log *types.Log) (*KMSRegistryPermitsInvalidated, error) {
	event := "PermitsInvalidated"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryPermitsInvalidated)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// KMSRegistryUnpaused represents a Unpaused event raised by the KMSRegistry contract.
type KMSRegistryUnpaused struct {
	Raw *types.Log // Blockchain specific contextual infos
}

const KMSRegistryUnpausedEventName = "Unpaused"

// ContractEventName returns the user-defined event name.
func (KMSRegistryUnpaused) ContractEventName() string {
	return KMSRegistryUnpausedEventName
}

// UnpackUnpausedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Unpaused()
func (kMSRegistry *KMSRegistry) UnpackUnpausedEvent(log *types.Log) (*KMSRegistryUnpaused, error) {
	event := "Unpaused"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != kMSRegistry.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KMSRegistryUnpaused)
	if len(log.Data) > 0 {
		if err := kMSRegistry.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range kMSRegistry.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (kMSRegistry *KMSRegistry) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayAddressMissing"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayAddressMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayCertificateInvalid"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayCertificateInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayChainUnfit"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayChainUnfitError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayChangeFailed"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayChangeFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayChangeInvalid"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayChangeInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayChangeTooEarly"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayChangeTooEarlyError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayChangeTooLate"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayChangeTooLateError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayChangeUnknown"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayChangeUnknownError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayDataNotWritten"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayDataNotWrittenError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayDelegationInvalid"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayDelegationInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayKeyExists"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayKeyExistsError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayKeyInvalid"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayKeyInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayKeyStatus"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayKeyStatusError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayKeyTooEarly"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayKeyTooEarlyError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayNotGovernor"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayNotGovernorError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayOnlyScheduled"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayOnlyScheduledError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayPairingGasTooLow"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayPairingGasTooLowError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayPrecompileFailed"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayPrecompileFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayRuleGasMissing"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayRuleGasMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewaySubjectInvalid"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewaySubjectInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], kMSRegistry.abi.Errors["GatewayTooManyDenied"].ID.Bytes()[:4]) {
		return kMSRegistry.UnpackGatewayTooManyDeniedError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// KMSRegistryGatewayAddressMissing represents a GatewayAddressMissing error raised by the KMSRegistry contract.
type KMSRegistryGatewayAddressMissing struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAddressMissing()
func KMSRegistryGatewayAddressMissingErrorID() common.Hash {
	return common.HexToHash("0x49acd009b5d19c7d0916c17c59d0ca2de88c084552b537ce968467d8215b09d1")
}

// UnpackGatewayAddressMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAddressMissing()
func (kMSRegistry *KMSRegistry) UnpackGatewayAddressMissingError(raw []byte) (*KMSRegistryGatewayAddressMissing, error) {
	out := new(KMSRegistryGatewayAddressMissing)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayAddressMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayCertificateInvalid represents a GatewayCertificateInvalid error raised by the KMSRegistry contract.
type KMSRegistryGatewayCertificateInvalid struct {
	Result [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayCertificateInvalid(bytes32 result)
func KMSRegistryGatewayCertificateInvalidErrorID() common.Hash {
	return common.HexToHash("0xff864ac3f61f94b0da0da338047ecc297cf386e5487998ea5aea8c44f9032ac9")
}

// UnpackGatewayCertificateInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayCertificateInvalid(bytes32 result)
func (kMSRegistry *KMSRegistry) UnpackGatewayCertificateInvalidError(raw []byte) (*KMSRegistryGatewayCertificateInvalid, error) {
	out := new(KMSRegistryGatewayCertificateInvalid)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayCertificateInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayChainUnfit represents a GatewayChainUnfit error raised by the KMSRegistry contract.
type KMSRegistryGatewayChainUnfit struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChainUnfit()
func KMSRegistryGatewayChainUnfitErrorID() common.Hash {
	return common.HexToHash("0x02bf5c556a3b5e17b62089c21727c3848bea6fb691508202c8b27af9ccf573df")
}

// UnpackGatewayChainUnfitError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChainUnfit()
func (kMSRegistry *KMSRegistry) UnpackGatewayChainUnfitError(raw []byte) (*KMSRegistryGatewayChainUnfit, error) {
	out := new(KMSRegistryGatewayChainUnfit)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayChainUnfit", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayChangeFailed represents a GatewayChangeFailed error raised by the KMSRegistry contract.
type KMSRegistryGatewayChangeFailed struct {
	Reason []byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeFailed(bytes reason)
func KMSRegistryGatewayChangeFailedErrorID() common.Hash {
	return common.HexToHash("0xa2263fb9ae0bb160b7db5bbdda527b90932f8dee84ec3644bfe756199706e2ba")
}

// UnpackGatewayChangeFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeFailed(bytes reason)
func (kMSRegistry *KMSRegistry) UnpackGatewayChangeFailedError(raw []byte) (*KMSRegistryGatewayChangeFailed, error) {
	out := new(KMSRegistryGatewayChangeFailed)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayChangeFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayChangeInvalid represents a GatewayChangeInvalid error raised by the KMSRegistry contract.
type KMSRegistryGatewayChangeInvalid struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeInvalid()
func KMSRegistryGatewayChangeInvalidErrorID() common.Hash {
	return common.HexToHash("0x2222219995597fbf7d70c7390c84928c408d943227c88e99c987c7f8e0bb0d49")
}

// UnpackGatewayChangeInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeInvalid()
func (kMSRegistry *KMSRegistry) UnpackGatewayChangeInvalidError(raw []byte) (*KMSRegistryGatewayChangeInvalid, error) {
	out := new(KMSRegistryGatewayChangeInvalid)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayChangeInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayChangeTooEarly represents a GatewayChangeTooEarly error raised by the KMSRegistry contract.
type KMSRegistryGatewayChangeTooEarly struct {
	ExecutableAt *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeTooEarly(uint256 executableAt)
func KMSRegistryGatewayChangeTooEarlyErrorID() common.Hash {
	return common.HexToHash("0xfc02ec4cc5e87f26cc239f068cc304ec258355f9f5d38c1d97420634aad4a968")
}

// UnpackGatewayChangeTooEarlyError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeTooEarly(uint256 executableAt)
func (kMSRegistry *KMSRegistry) UnpackGatewayChangeTooEarlyError(raw []byte) (*KMSRegistryGatewayChangeTooEarly, error) {
	out := new(KMSRegistryGatewayChangeTooEarly)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayChangeTooEarly", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayChangeTooLate represents a GatewayChangeTooLate error raised by the KMSRegistry contract.
type KMSRegistryGatewayChangeTooLate struct {
	ExecutableUntil *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeTooLate(uint256 executableUntil)
func KMSRegistryGatewayChangeTooLateErrorID() common.Hash {
	return common.HexToHash("0xfac8639c286b18dd6f3900cbfa558571b5e2e72eb565b1c5353667a98ab3602a")
}

// UnpackGatewayChangeTooLateError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeTooLate(uint256 executableUntil)
func (kMSRegistry *KMSRegistry) UnpackGatewayChangeTooLateError(raw []byte) (*KMSRegistryGatewayChangeTooLate, error) {
	out := new(KMSRegistryGatewayChangeTooLate)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayChangeTooLate", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayChangeUnknown represents a GatewayChangeUnknown error raised by the KMSRegistry contract.
type KMSRegistryGatewayChangeUnknown struct {
	Change [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeUnknown(bytes32 change)
func KMSRegistryGatewayChangeUnknownErrorID() common.Hash {
	return common.HexToHash("0xb434d851c4cc5d3d0f0dd82548c6daadfbeb5cdaa27878c7fd0c2f493bc04368")
}

// UnpackGatewayChangeUnknownError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeUnknown(bytes32 change)
func (kMSRegistry *KMSRegistry) UnpackGatewayChangeUnknownError(raw []byte) (*KMSRegistryGatewayChangeUnknown, error) {
	out := new(KMSRegistryGatewayChangeUnknown)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayChangeUnknown", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayDataNotWritten represents a GatewayDataNotWritten error raised by the KMSRegistry contract.
type KMSRegistryGatewayDataNotWritten struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayDataNotWritten()
func KMSRegistryGatewayDataNotWrittenErrorID() common.Hash {
	return common.HexToHash("0xee05551b1dfbf13e80cfc626c6cf93000e1f03611e1b7629031f7c60da7d7bf4")
}

// UnpackGatewayDataNotWrittenError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayDataNotWritten()
func (kMSRegistry *KMSRegistry) UnpackGatewayDataNotWrittenError(raw []byte) (*KMSRegistryGatewayDataNotWritten, error) {
	out := new(KMSRegistryGatewayDataNotWritten)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayDataNotWritten", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayDelegationInvalid represents a GatewayDelegationInvalid error raised by the KMSRegistry contract.
type KMSRegistryGatewayDelegationInvalid struct {
	Delegate common.Address
	App      common.Address
	Until    uint64
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayDelegationInvalid(address delegate, address app, uint64 until)
func KMSRegistryGatewayDelegationInvalidErrorID() common.Hash {
	return common.HexToHash("0x908f0e5c2a7215410e3adf6ea36a260713682d7e04dfde2e6f200a193a3aa90b")
}

// UnpackGatewayDelegationInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayDelegationInvalid(address delegate, address app, uint64 until)
func (kMSRegistry *KMSRegistry) UnpackGatewayDelegationInvalidError(raw []byte) (*KMSRegistryGatewayDelegationInvalid, error) {
	out := new(KMSRegistryGatewayDelegationInvalid)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayDelegationInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayKeyExists represents a GatewayKeyExists error raised by the KMSRegistry contract.
type KMSRegistryGatewayKeyExists struct {
	KeyId [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayKeyExists(bytes32 keyId)
func KMSRegistryGatewayKeyExistsErrorID() common.Hash {
	return common.HexToHash("0x9297905fda9de72d079c0038d58a74b10e06bb005a01d3dd4037eb144df3d79b")
}

// UnpackGatewayKeyExistsError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayKeyExists(bytes32 keyId)
func (kMSRegistry *KMSRegistry) UnpackGatewayKeyExistsError(raw []byte) (*KMSRegistryGatewayKeyExists, error) {
	out := new(KMSRegistryGatewayKeyExists)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayKeyExists", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayKeyInvalid represents a GatewayKeyInvalid error raised by the KMSRegistry contract.
type KMSRegistryGatewayKeyInvalid struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayKeyInvalid()
func KMSRegistryGatewayKeyInvalidErrorID() common.Hash {
	return common.HexToHash("0x84e362be9f2367a53d6654f30f410e7a4802b9c0cf4329704afabcc5fe5d95c1")
}

// UnpackGatewayKeyInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayKeyInvalid()
func (kMSRegistry *KMSRegistry) UnpackGatewayKeyInvalidError(raw []byte) (*KMSRegistryGatewayKeyInvalid, error) {
	out := new(KMSRegistryGatewayKeyInvalid)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayKeyInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayKeyStatus represents a GatewayKeyStatus error raised by the KMSRegistry contract.
type KMSRegistryGatewayKeyStatus struct {
	KeyId  [32]byte
	Status uint8
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayKeyStatus(bytes32 keyId, uint8 status)
func KMSRegistryGatewayKeyStatusErrorID() common.Hash {
	return common.HexToHash("0x3d7004cefd3cdcbe1e74970d77bbf89a05f71165409038d47a835d58a5297c6d")
}

// UnpackGatewayKeyStatusError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayKeyStatus(bytes32 keyId, uint8 status)
func (kMSRegistry *KMSRegistry) UnpackGatewayKeyStatusError(raw []byte) (*KMSRegistryGatewayKeyStatus, error) {
	out := new(KMSRegistryGatewayKeyStatus)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayKeyStatus", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayKeyTooEarly represents a GatewayKeyTooEarly error raised by the KMSRegistry contract.
type KMSRegistryGatewayKeyTooEarly struct {
	ActivatableAt *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayKeyTooEarly(uint256 activatableAt)
func KMSRegistryGatewayKeyTooEarlyErrorID() common.Hash {
	return common.HexToHash("0x740d3022e92a0dc2d6934ae4b9b6ecf5d2af1cc20b3362caeab7ee07b7f74c31")
}

// UnpackGatewayKeyTooEarlyError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayKeyTooEarly(uint256 activatableAt)
func (kMSRegistry *KMSRegistry) UnpackGatewayKeyTooEarlyError(raw []byte) (*KMSRegistryGatewayKeyTooEarly, error) {
	out := new(KMSRegistryGatewayKeyTooEarly)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayKeyTooEarly", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayNotGovernor represents a GatewayNotGovernor error raised by the KMSRegistry contract.
type KMSRegistryGatewayNotGovernor struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNotGovernor(address caller)
func KMSRegistryGatewayNotGovernorErrorID() common.Hash {
	return common.HexToHash("0x35ed8471ac6d0209858ea3ef5fc49586fc715ee5db18bcf9e1acf35f5d8559c0")
}

// UnpackGatewayNotGovernorError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNotGovernor(address caller)
func (kMSRegistry *KMSRegistry) UnpackGatewayNotGovernorError(raw []byte) (*KMSRegistryGatewayNotGovernor, error) {
	out := new(KMSRegistryGatewayNotGovernor)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayNotGovernor", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayOnlyScheduled represents a GatewayOnlyScheduled error raised by the KMSRegistry contract.
type KMSRegistryGatewayOnlyScheduled struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayOnlyScheduled()
func KMSRegistryGatewayOnlyScheduledErrorID() common.Hash {
	return common.HexToHash("0x858770cad86ec8e4d0bfb4dcb44e191e0c5d420f21b672660e126243af0403dd")
}

// UnpackGatewayOnlyScheduledError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayOnlyScheduled()
func (kMSRegistry *KMSRegistry) UnpackGatewayOnlyScheduledError(raw []byte) (*KMSRegistryGatewayOnlyScheduled, error) {
	out := new(KMSRegistryGatewayOnlyScheduled)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayOnlyScheduled", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayPairingGasTooLow represents a GatewayPairingGasTooLow error raised by the KMSRegistry contract.
type KMSRegistryGatewayPairingGasTooLow struct {
	PairingGas *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayPairingGasTooLow(uint256 pairingGas)
func KMSRegistryGatewayPairingGasTooLowErrorID() common.Hash {
	return common.HexToHash("0xd8e0ba235a4308c7f55aad54592e6dfd3d6dc2d684d217b136ef2eee4e625e53")
}

// UnpackGatewayPairingGasTooLowError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayPairingGasTooLow(uint256 pairingGas)
func (kMSRegistry *KMSRegistry) UnpackGatewayPairingGasTooLowError(raw []byte) (*KMSRegistryGatewayPairingGasTooLow, error) {
	out := new(KMSRegistryGatewayPairingGasTooLow)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayPairingGasTooLow", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayPrecompileFailed represents a GatewayPrecompileFailed error raised by the KMSRegistry contract.
type KMSRegistryGatewayPrecompileFailed struct {
	Precompile common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayPrecompileFailed(address precompile)
func KMSRegistryGatewayPrecompileFailedErrorID() common.Hash {
	return common.HexToHash("0xe69f8cb4fd90c6142f040a00d13f7c75ebc9777b29993653db9f0e3110f38be1")
}

// UnpackGatewayPrecompileFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayPrecompileFailed(address precompile)
func (kMSRegistry *KMSRegistry) UnpackGatewayPrecompileFailedError(raw []byte) (*KMSRegistryGatewayPrecompileFailed, error) {
	out := new(KMSRegistryGatewayPrecompileFailed)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayPrecompileFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayRuleGasMissing represents a GatewayRuleGasMissing error raised by the KMSRegistry contract.
type KMSRegistryGatewayRuleGasMissing struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayRuleGasMissing()
func KMSRegistryGatewayRuleGasMissingErrorID() common.Hash {
	return common.HexToHash("0x6bb1e2d22aea9520c21f53fc71bad2018ff9bc191976ddf1569c4cdac139f01f")
}

// UnpackGatewayRuleGasMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayRuleGasMissing()
func (kMSRegistry *KMSRegistry) UnpackGatewayRuleGasMissingError(raw []byte) (*KMSRegistryGatewayRuleGasMissing, error) {
	out := new(KMSRegistryGatewayRuleGasMissing)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayRuleGasMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewaySubjectInvalid represents a GatewaySubjectInvalid error raised by the KMSRegistry contract.
type KMSRegistryGatewaySubjectInvalid struct {
	Subject [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewaySubjectInvalid(bytes32 subject)
func KMSRegistryGatewaySubjectInvalidErrorID() common.Hash {
	return common.HexToHash("0xce5ca7fb4b075594296679998e1c430c94efe850f99e7f8698122b2b6cd5a03f")
}

// UnpackGatewaySubjectInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewaySubjectInvalid(bytes32 subject)
func (kMSRegistry *KMSRegistry) UnpackGatewaySubjectInvalidError(raw []byte) (*KMSRegistryGatewaySubjectInvalid, error) {
	out := new(KMSRegistryGatewaySubjectInvalid)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewaySubjectInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KMSRegistryGatewayTooManyDenied represents a GatewayTooManyDenied error raised by the KMSRegistry contract.
type KMSRegistryGatewayTooManyDenied struct {
	Count *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTooManyDenied(uint256 count)
func KMSRegistryGatewayTooManyDeniedErrorID() common.Hash {
	return common.HexToHash("0x2bd93e28707b40552329e9b4e7ab35dfa43c8285ce7b16d1ce68b04f2403e42e")
}

// UnpackGatewayTooManyDeniedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTooManyDenied(uint256 count)
func (kMSRegistry *KMSRegistry) UnpackGatewayTooManyDeniedError(raw []byte) (*KMSRegistryGatewayTooManyDenied, error) {
	out := new(KMSRegistryGatewayTooManyDenied)
	if err := kMSRegistry.abi.UnpackIntoInterface(out, "GatewayTooManyDenied", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// KeyLogMetaData contains all meta data concerning the KeyLog contract.
var KeyLogMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"author\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"subject\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"time\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"r\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"vs\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"message\",\"type\":\"bytes\"}],\"name\":\"Posted\",\"type\":\"event\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"author\",\"type\":\"address\"}],\"name\":\"headOf\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address[]\",\"name\":\"authors\",\"type\":\"address[]\"}],\"name\":\"headsOf\",\"outputs\":[{\"internalType\":\"bytes32[]\",\"name\":\"heads\",\"type\":\"bytes32[]\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"components\":[{\"internalType\":\"address\",\"name\":\"author\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"subject\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"r\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"vs\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"message\",\"type\":\"bytes\"}],\"internalType\":\"structKeyLog.Entry[]\",\"name\":\"entries\",\"type\":\"tuple[]\"}],\"name\":\"post\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"appended\",\"type\":\"uint256\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "KeyLog",
	Bin: "0x60a03460aa57602081017f8cad95687ba82c2ce50e74f7b754645e5117c3a5bec8151c0726d5857980a86681527ff6cc8f46e46e878b3b4b1941c48e20d9347f5a133cdcec8d0e7fe8cc4a9e7ec560408301524660608301523060808301526080825260a082019180831060018060401b038411176096578260405251902060805261072090816100af8239608051816101f50152f35b634e487b7160e01b5f52604160045260245ffd5b5f80fdfe6080806040526004361015610012575f80fd5b5f3560e01c9081631db0e136146105c25750806393c8bd29146101a05763b2a1ae211461003d575f80fd5b3461019c5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261019c5760043567ffffffffffffffff811161019c5761008c903690600401610624565b61009581610708565b6100a260405191826106c7565b8181526100ae82610708565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe06020830191013682375f5b83811015610158578060051b9073ffffffffffffffffffffffffffffffffffffffff610107838801610655565b165f525f60205260405f2054845182101561012b57602060019386010152016100da565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603260045260245ffd5b5090604051918291602083019060208452518091526040830191905f5b818110610183575050500390f35b8251845285945060209384019390920191600101610175565b5f80fd5b3461019c5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261019c5760043567ffffffffffffffff811161019c576101ef903690600401610624565b5f915f927f0000000000000000000000000000000000000000000000000000000000000000917fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff6181360301915b848610156105b7578560051b8201358381121561019c57820173ffffffffffffffffffffffffffffffffffffffff61027382610655565b165f525f60205260405f205490608081019161028f8383610676565b67ffffffffffffffff811161058a57604051906102d460207fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f84011601836106c7565b8082526020820192368282011161019c57815f926020928637830101525190209160208101359360405160208101907f6aeae78b4f186645386caa70d22a2373b2ec4e0d69271e768d1892d292f83d6382528460408201528660608201528560808201526080815261034760a0826106c7565b51902060405160208101917f190100000000000000000000000000000000000000000000000000000000000083528b602283015260428201526042815261038f6062826106c7565b51902091606081013593601b8560ff1c019360ff8511610519575f608060209260ff60408701359860405192835216848201528760408201527f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8916606082015282805260015afa1561057f5773ffffffffffffffffffffffffffffffffffffffff5f51169586158015610557575b610546576104af60a0947f27f235233464fa04fc152d32896dcb21a1e69a0a744deca20d4fb9905118e8d89796947fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe094601f9460405190602082019283524260408301528d606083015260808201526080815261049b89826106c7565b5190208a5f525f60205260405f2055610676565b80916040519788964288526020880152604087015260806060870152816080870152868601375f85828601015201168101030190a37fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8114610519576001809101955b019461023c565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b505050505050505094600190610512565b5073ffffffffffffffffffffffffffffffffffffffff61057684610655565b1687141561041e565b6040513d5f823e3d90fd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b602090604051908152f35b3461019c5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261019c576004359073ffffffffffffffffffffffffffffffffffffffff821680920361019c576020915f525f825260405f20548152f35b9181601f8401121561019c5782359167ffffffffffffffff831161019c576020808501948460051b01011161019c57565b3573ffffffffffffffffffffffffffffffffffffffff8116810361019c5790565b9035907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe18136030182121561019c570180359067ffffffffffffffff821161019c5760200191813603831361019c57565b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff82111761058a57604052565b67ffffffffffffffff811161058a5760051b6020019056",
}

// KeyLog is an auto generated Go binding around an Ethereum contract.
type KeyLog struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *KeyLog) GetABI() abi.ABI {
	return c.abi
}

// NewKeyLog creates a new instance of KeyLog.
func NewKeyLog() *KeyLog {
	parsed, err := KeyLogMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &KeyLog{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *KeyLog) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackHeadOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1db0e136.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function headOf(address author) view returns(bytes32)
func (keyLog *KeyLog) PackHeadOf(author common.Address) []byte {
	enc, err := keyLog.abi.Pack("headOf", author)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackHeadOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1db0e136.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function headOf(address author) view returns(bytes32)
func (keyLog *KeyLog) TryPackHeadOf(author common.Address) ([]byte, error) {
	return keyLog.abi.Pack("headOf", author)
}

// UnpackHeadOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x1db0e136.
//
// Solidity: function headOf(address author) view returns(bytes32)
func (keyLog *KeyLog) UnpackHeadOf(data []byte) ([32]byte, error) {
	out, err := keyLog.abi.Unpack("headOf", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackHeadsOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb2a1ae21.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function headsOf(address[] authors) view returns(bytes32[] heads)
func (keyLog *KeyLog) PackHeadsOf(authors []common.Address) []byte {
	enc, err := keyLog.abi.Pack("headsOf", authors)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackHeadsOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb2a1ae21.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function headsOf(address[] authors) view returns(bytes32[] heads)
func (keyLog *KeyLog) TryPackHeadsOf(authors []common.Address) ([]byte, error) {
	return keyLog.abi.Pack("headsOf", authors)
}

// UnpackHeadsOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xb2a1ae21.
//
// Solidity: function headsOf(address[] authors) view returns(bytes32[] heads)
func (keyLog *KeyLog) UnpackHeadsOf(data []byte) ([][32]byte, error) {
	out, err := keyLog.abi.Unpack("headsOf", data)
	if err != nil {
		return *new([][32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([][32]byte)).(*[][32]byte)
	return out0, nil
}

// PackPost is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x93c8bd29.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function post((address,bytes32,bytes32,bytes32,bytes)[] entries) returns(uint256 appended)
func (keyLog *KeyLog) PackPost(entries []KeyLogEntry) []byte {
	enc, err := keyLog.abi.Pack("post", entries)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPost is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x93c8bd29.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function post((address,bytes32,bytes32,bytes32,bytes)[] entries) returns(uint256 appended)
func (keyLog *KeyLog) TryPackPost(entries []KeyLogEntry) ([]byte, error) {
	return keyLog.abi.Pack("post", entries)
}

// UnpackPost is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x93c8bd29.
//
// Solidity: function post((address,bytes32,bytes32,bytes32,bytes)[] entries) returns(uint256 appended)
func (keyLog *KeyLog) UnpackPost(data []byte) (*big.Int, error) {
	out, err := keyLog.abi.Unpack("post", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// KeyLogPosted represents a Posted event raised by the KeyLog contract.
type KeyLogPosted struct {
	Author  common.Address
	Subject [32]byte
	Time    *big.Int
	R       [32]byte
	Vs      [32]byte
	Message []byte
	Raw     *types.Log // Blockchain specific contextual infos
}

const KeyLogPostedEventName = "Posted"

// ContractEventName returns the user-defined event name.
func (KeyLogPosted) ContractEventName() string {
	return KeyLogPostedEventName
}

// UnpackPostedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Posted(address indexed author, bytes32 indexed subject, uint256 time, bytes32 r, bytes32 vs, bytes message)
func (keyLog *KeyLog) UnpackPostedEvent(log *types.Log) (*KeyLogPosted, error) {
	event := "Posted"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != keyLog.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(KeyLogPosted)
	if len(log.Data) > 0 {
		if err := keyLog.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range keyLog.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// MemberNotesMetaData contains all meta data concerning the MemberNotes contract.
var MemberNotesMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"gateway_\",\"type\":\"address\"},{\"internalType\":\"contractIBalances\",\"name\":\"token_\",\"type\":\"address\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayClientOnlyGateway\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"string\",\"name\":\"reason\",\"type\":\"string\"}],\"name\":\"GatewayDeploymentTooOld\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"gateway\",\"outputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"reader\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"name\":\"mayRead\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"name\",\"outputs\":[{\"internalType\":\"string\",\"name\":\"\",\"type\":\"string\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"token\",\"outputs\":[{\"internalType\":\"contractIBalances\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"ciphertext\",\"type\":\"bytes\"}],\"name\":\"write\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "MemberNotes",
	Bin: "0x60c08060405234610158576040816106b7803803809161001f8285610164565b833981010312610158578051906001600160a01b038216908183036101585760200151916001600160a01b03831683036101585760805260405163054fd4d560e41b815290602090829060049082905afa9081610131575b50610100576040516347a79f3360e11b815260206004820152604f60248201527f74686973206761746577617920776173206465706c6f796564206265666f726560448201527f2072616e646f6d206e756d6265727320616e642072756c65733a20757365206160648201526e081b995dc819195c1b1bde5b595b9d608a1b608482015260a490fd5b60a05260405161051b908161019c82396080518181816101d401526103ca015260a051818181609d01526102e50152f35b6020813d60201161015c575b8161014a60209383610164565b810103126101585751610077565b5f80fd5b3d915061013d565b601f909101601f19168101906001600160401b0382119082101761018757604052565b634e487b7160e01b5f52604160045260245ffdfe6080806040526004361015610012575f80fd5b5f3560e01c90816306fdde03146103ee57508063116191b614610380578063de3556651461024c578063f373ddac146100c55763fc0c546a14610053575f80fd5b346100c1575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126100c157602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b5f80fd5b346100c15760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126100c15760443567ffffffffffffffff81116100c157366023820112156100c15780600401359067ffffffffffffffff82116100c15736602483830101116100c157602460a46020927fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f8660405197889687957f6e62937f00000000000000000000000000000000000000000000000000000000875233600488015260043582880152813560448801526080606488015282608488015201868601375f858286010152011681010301815f73ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165af18015610241575f9061020e575b602090604051908152f35b506020813d602011610239575b81610228602093836104da565b810103126100c15760209051610203565b3d915061021b565b6040513d5f823e3d90fd5b346100c15760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126100c15760043573ffffffffffffffffffffffffffffffffffffffff81168091036100c157604051907f70a08231000000000000000000000000000000000000000000000000000000008252600482015260208160248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa908115610241575f9161034e575b506103265760205f5b604051908152f35b60207f96ba01c6afcee76a4500247d2d6e1795e9ddd743a0901c22035f5488c3c0b7ec61031e565b90506020813d602011610378575b81610369602093836104da565b810103126100c1575181610315565b3d915061035c565b346100c1575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126100c157602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b346100c1575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126100c1576040810181811067ffffffffffffffff8211176104ad5760405260118152604060208201917f4e6f74657320666f72206d656d6265727300000000000000000000000000000083527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f8351948593602085525180918160208701528686015e5f85828601015201168101030190f35b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff8211176104ad5760405256",
}

// MemberNotes is an auto generated Go binding around an Ethereum contract.
type MemberNotes struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *MemberNotes) GetABI() abi.ABI {
	return c.abi
}

// NewMemberNotes creates a new instance of MemberNotes.
func NewMemberNotes() *MemberNotes {
	parsed, err := MemberNotesMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &MemberNotes{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *MemberNotes) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address gateway_, address token_) returns()
func (memberNotes *MemberNotes) PackConstructor(gateway_ common.Address, token_ common.Address) []byte {
	enc, err := memberNotes.abi.Pack("", gateway_, token_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function gateway() view returns(address)
func (memberNotes *MemberNotes) PackGateway() []byte {
	enc, err := memberNotes.abi.Pack("gateway")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function gateway() view returns(address)
func (memberNotes *MemberNotes) TryPackGateway() ([]byte, error) {
	return memberNotes.abi.Pack("gateway")
}

// UnpackGateway is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x116191b6.
//
// Solidity: function gateway() view returns(address)
func (memberNotes *MemberNotes) UnpackGateway(data []byte) (common.Address, error) {
	out, err := memberNotes.abi.Unpack("gateway", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackMayRead is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xde355665.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function mayRead(address reader, bytes32 ) view returns(bytes32)
func (memberNotes *MemberNotes) PackMayRead(reader common.Address, arg1 [32]byte) []byte {
	enc, err := memberNotes.abi.Pack("mayRead", reader, arg1)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackMayRead is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xde355665.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function mayRead(address reader, bytes32 ) view returns(bytes32)
func (memberNotes *MemberNotes) TryPackMayRead(reader common.Address, arg1 [32]byte) ([]byte, error) {
	return memberNotes.abi.Pack("mayRead", reader, arg1)
}

// UnpackMayRead is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xde355665.
//
// Solidity: function mayRead(address reader, bytes32 ) view returns(bytes32)
func (memberNotes *MemberNotes) UnpackMayRead(data []byte) ([32]byte, error) {
	out, err := memberNotes.abi.Unpack("mayRead", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackName is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x06fdde03.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function name() view returns(string)
func (memberNotes *MemberNotes) PackName() []byte {
	enc, err := memberNotes.abi.Pack("name")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackName is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x06fdde03.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function name() view returns(string)
func (memberNotes *MemberNotes) TryPackName() ([]byte, error) {
	return memberNotes.abi.Pack("name")
}

// UnpackName is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x06fdde03.
//
// Solidity: function name() view returns(string)
func (memberNotes *MemberNotes) UnpackName(data []byte) (string, error) {
	out, err := memberNotes.abi.Unpack("name", data)
	if err != nil {
		return *new(string), err
	}
	out0 := *abi.ConvertType(out[0], new(string)).(*string)
	return out0, nil
}

// PackToken is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xfc0c546a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function token() view returns(address)
func (memberNotes *MemberNotes) PackToken() []byte {
	enc, err := memberNotes.abi.Pack("token")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackToken is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xfc0c546a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function token() view returns(address)
func (memberNotes *MemberNotes) TryPackToken() ([]byte, error) {
	return memberNotes.abi.Pack("token")
}

// UnpackToken is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xfc0c546a.
//
// Solidity: function token() view returns(address)
func (memberNotes *MemberNotes) UnpackToken(data []byte) (common.Address, error) {
	out, err := memberNotes.abi.Unpack("token", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackWrite is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xf373ddac.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function write(bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (memberNotes *MemberNotes) PackWrite(salt [32]byte, keyId [32]byte, ciphertext []byte) []byte {
	enc, err := memberNotes.abi.Pack("write", salt, keyId, ciphertext)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWrite is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xf373ddac.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function write(bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (memberNotes *MemberNotes) TryPackWrite(salt [32]byte, keyId [32]byte, ciphertext []byte) ([]byte, error) {
	return memberNotes.abi.Pack("write", salt, keyId, ciphertext)
}

// UnpackWrite is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xf373ddac.
//
// Solidity: function write(bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (memberNotes *MemberNotes) UnpackWrite(data []byte) ([32]byte, error) {
	out, err := memberNotes.abi.Unpack("write", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (memberNotes *MemberNotes) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], memberNotes.abi.Errors["GatewayClientOnlyGateway"].ID.Bytes()[:4]) {
		return memberNotes.UnpackGatewayClientOnlyGatewayError(raw[4:])
	}
	if bytes.Equal(raw[:4], memberNotes.abi.Errors["GatewayDeploymentTooOld"].ID.Bytes()[:4]) {
		return memberNotes.UnpackGatewayDeploymentTooOldError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// MemberNotesGatewayClientOnlyGateway represents a GatewayClientOnlyGateway error raised by the MemberNotes contract.
type MemberNotesGatewayClientOnlyGateway struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func MemberNotesGatewayClientOnlyGatewayErrorID() common.Hash {
	return common.HexToHash("0x99fab4c8c3ba2e7b1a5306a849e46ac598c97e849b737f93ee7e1cd4a7acc590")
}

// UnpackGatewayClientOnlyGatewayError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func (memberNotes *MemberNotes) UnpackGatewayClientOnlyGatewayError(raw []byte) (*MemberNotesGatewayClientOnlyGateway, error) {
	out := new(MemberNotesGatewayClientOnlyGateway)
	if err := memberNotes.abi.UnpackIntoInterface(out, "GatewayClientOnlyGateway", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// MemberNotesGatewayDeploymentTooOld represents a GatewayDeploymentTooOld error raised by the MemberNotes contract.
type MemberNotesGatewayDeploymentTooOld struct {
	Reason string
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func MemberNotesGatewayDeploymentTooOldErrorID() common.Hash {
	return common.HexToHash("0x8f4f3e66ddb6fde2547e270dd4cdbb0f872fc78190ba04d920e47e2d01226ea7")
}

// UnpackGatewayDeploymentTooOldError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func (memberNotes *MemberNotes) UnpackGatewayDeploymentTooOldError(raw []byte) (*MemberNotesGatewayDeploymentTooOld, error) {
	out := new(MemberNotesGatewayDeploymentTooOld)
	if err := memberNotes.abi.UnpackIntoInterface(out, "GatewayDeploymentTooOld", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionMetaData contains all meta data concerning the OpenAuction contract.
var OpenAuctionMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"gateway_\",\"type\":\"address\"},{\"internalType\":\"contractIAlarm\",\"name\":\"alarms_\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"seller_\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"keyId_\",\"type\":\"bytes32\"},{\"internalType\":\"uint64\",\"name\":\"closesAt_\",\"type\":\"uint64\"},{\"internalType\":\"uint96\",\"name\":\"reservePrice_\",\"type\":\"uint96\"},{\"internalType\":\"uint96\",\"name\":\"minimumDeposit_\",\"type\":\"uint96\"}],\"stateMutability\":\"payable\",\"type\":\"constructor\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"alarms\",\"type\":\"address\"}],\"name\":\"AlarmClientNoAlarmContract\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"AlarmClientOnlyAlarms\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"AlreadyDecided\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"AuctionAbandoned\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"AuctionClosed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"AuctionStillOpen\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"BidInPlay\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"BidSizeWrong\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"deposit\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"minimum\",\"type\":\"uint256\"}],\"name\":\"DepositTooSmall\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayClientOnlyGateway\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"string\",\"name\":\"reason\",\"type\":\"string\"}],\"name\":\"GatewayDeploymentTooOld\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"NotDecided\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"NothingDue\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"reservePrice\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"minimumDeposit\",\"type\":\"uint256\"}],\"name\":\"PricesInvalid\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"RevealPending\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint8\",\"name\":\"bits\",\"type\":\"uint8\"},{\"internalType\":\"uint256\",\"name\":\"value\",\"type\":\"uint256\"}],\"name\":\"SafeCastOverflowedUintDowncast\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"TransferFailed\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"winner\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"price\",\"type\":\"uint256\"}],\"name\":\"AuctionDecided\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"winner\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"price\",\"type\":\"uint256\"}],\"name\":\"AuctionSettled\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"bid\",\"type\":\"uint256\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"bidder\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"deposit\",\"type\":\"uint256\"}],\"name\":\"BidPlaced\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"bid\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"enumStatus\",\"name\":\"status\",\"type\":\"uint8\"}],\"name\":\"BidVoid\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"bids\",\"type\":\"uint256\"}],\"name\":\"RevealRequested\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"reason\",\"type\":\"bytes\"}],\"name\":\"RoundNotRequested\",\"type\":\"event\"},{\"inputs\":[],\"name\":\"alarm\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"alarms\",\"outputs\":[{\"internalType\":\"contractIAlarm\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"ciphertext\",\"type\":\"bytes\"}],\"name\":\"bid\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"number\",\"type\":\"uint256\"}],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"bidCount\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"name\":\"bids\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"bidder\",\"type\":\"address\"},{\"internalType\":\"uint96\",\"name\":\"deposit\",\"type\":\"uint96\"},{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"},{\"internalType\":\"bytes32[]\",\"name\":\"\",\"type\":\"bytes32[]\"},{\"internalType\":\"enumStatus[]\",\"name\":\"statuses\",\"type\":\"uint8[]\"},{\"internalType\":\"bytes[]\",\"name\":\"plaintexts\",\"type\":\"bytes[]\"}],\"name\":\"bidsOpened\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"budget\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"closesAt\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"gateway\",\"outputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"isDecided\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"keyId\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"minimumDeposit\",\"outputs\":[{\"internalType\":\"uint96\",\"name\":\"\",\"type\":\"uint96\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"alarm\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"data\",\"type\":\"bytes\"}],\"name\":\"onAlarm\",\"outputs\":[],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"price\",\"outputs\":[{\"internalType\":\"uint96\",\"name\":\"\",\"type\":\"uint96\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"requestId\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"reservePrice\",\"outputs\":[{\"internalType\":\"uint96\",\"name\":\"\",\"type\":\"uint96\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"returnBudget\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"reveal\",\"outputs\":[],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"seller\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"settle\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"settled\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"winner\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"number\",\"type\":\"uint256\"}],\"name\":\"withdraw\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"stateMutability\":\"payable\",\"type\":\"receive\"}]",
	ID:  "OpenAuction",
	Bin: "0x6101808060405260e081612757803803809161001b8285610388565b8339810103126102c1578051906001600160a01b03821682036102c15760208101516001600160a01b038116908181036102c15760408301516001600160a01b038116949093908585036102c157606082015160808301516001600160401b0381169691908781036102c15761009f60c061009860a088016103ab565b96016103ab565b6080949094526001600160601b03851680158015610376575b610352575060e05260c05260a0526101205261010052813b1561033f57610140526040516319f7b54160e01b8152621e8480600482015290602090829060249082905afa9081156102cd575f9161030d575b50600181901b906001600160ff1b038116036102d85760405190602082016001600160401b038111838210176102f95760408190525f8352610140516001600160a01b031691348110156102ec5734033481116102d85760209460c491925b60405197889687958694630ff9626560e31b86526004860152621e84806024860152604485015260a060648501525180928160a48601528585015e5f8383018501526084830152601f01601f1916810103019134905af19081156102cd575f91610297575b506101605260405161239790816103c082396080518181816106ad01528181610a4501528181610ce501528181611309015281816118d70152611ea6015260a051818181611072015281816118580152611945015260c05181818161035801526112ae015260e0518181816103af015281816111ad015281816111e701528181611bde0152611d7d01526101005181818161026d0152610f5d015261012051818181610ff2015261121d0152610140518181816101b101526119c7015261016051816102c60152f35b90506020813d6020116102c5575b816102b260209383610388565b810103126102c157515f6101ce565b5f80fd5b3d91506102a5565b6040513d5f823e3d90fd5b634e487b7160e01b5f52601160045260245ffd5b5060c46020945f92610169565b634e487b7160e01b5f52604160045260245ffd5b90506020813d602011610337575b8161032860209383610388565b810103126102c157515f61010a565b3d915061031b565b506318c5ab2160e01b5f5260045260245ffd5b633d8a32a360e01b5f9081526004919091526001600160601b038516602452604490fd5b506001600160601b03851681116100b8565b601f909101601f19168101906001600160401b038211908210176102f957604052565b51906001600160601b03821682036102c15756fe60806040526004361015610029575b3615610018575f80fd5b61002434600554611b2a565b600555005b5f3560e01c806252b732146119a45780626d6cae1461196957806308551a53146118fb578063116191b61461188d57806311da60b41461176f5780632e1a7d4d1461163e57806338263e82146111d157806339a3a99a1461116f5780634423c5f1146110f557806346f9cc5414611016578063636bfbab14610fb05780637aaefa3814610c3b5780638e59974314610bf95780638f77583914610bb6578063a035b1fe14610b6d578063a475b5dd1461037b578063af7c2a3614610323578063b40a5627146102e9578063bb7e8c2814610291578063db2e1eed1461022b578063dfbf53ae146101d5578063e0a2b8d9146101675763ed01bf290361000e5734610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610163576020600554604051908152f35b5f80fd5b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261016357602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261016357602061020d611c53565b73ffffffffffffffffffffffffffffffffffffffff60405191168152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635760206040516bffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635760206040517f00000000000000000000000000000000000000000000000000000000000000008152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635760205f54604051908152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635760206040517f00000000000000000000000000000000000000000000000000000000000000008152f35b5f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635767ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000164210610b45576103dd611d6e565b610b1d57600354806109fc57506103f2611bd3565b6109d4576002545f6002558061098e575b505b60106002541080610980575b156105825760015480156105705760015f527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf654907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff81016104e55750610476612175565b600254680100000000000000008110156104b85780600161049a9201600255611ba1565b63ffffffff80839493549260031b9316831b921b1916179055610405565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b60015f8181527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf58301547fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf681905561056b939091907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff90610564612175565b0183612204565b610476565b634e487b715f5260316020526024601cfd5b6002546105a761059182611c3b565b9161059f6040519384611b60565b808352611c3b565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe06020830191013682375f5b82518110156106495760016105fc63ffffffff6105ef84611ba1565b90549060031b1c16611ac1565b50015490835181101561061c5760019160208260051b86010152016105d3565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603260045260245ffd5b50610652612081565b156109755763ffffffff621e84805b16620493e0019063ffffffff82116108ff57610e105f606060405161068581611b44565b828152826020820152826040820152015273ffffffffffffffffffffffffffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001690604051907f4d8b3165000000000000000000000000000000000000000000000000000000008252602082600481865afa80156108b1575f90610934575b67ffffffffffffffff8093508116821061092c575b501667ffffffffffffffff4216019067ffffffffffffffff82116108ff576040519361074b85611b44565b6002855263ffffffff602086019116815267ffffffffffffffff60408601931683526060850192338452604051957f41ba06cc00000000000000000000000000000000000000000000000000000000875260c4870160c06004890152885180915260e4880196905f5b8181106108e9575050507f7aaefa38000000000000000000000000000000000000000000000000000000006024880152519460038610156108bc5773ffffffffffffffffffffffffffffffffffffffff879567ffffffffffffffff87959463ffffffff879660209b60448901525116606487015251166084850152511660a4830152039134905af19081156108b1575f9161087f575b506003557f636f7c8c708e048e354abf12cce3c8388becccbc306c3aca98b59406c7e0a9d360206003549251604051908152a2005b90506020813d6020116108a9575b8161089a60209383611b60565b8101031261016357518261084a565b3d915061088d565b6040513d5f823e3d90fd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602160045260245ffd5b82518952602098890198909201916001016107b4565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b905086610720565b506020823d60201161096d575b8161094e60209383611b60565b810103126101635761096867ffffffffffffffff92611c26565b61070b565b3d9150610941565b63ffffffff5f610661565b50610989612081565b610411565b60070160031c60025f525f5b8181106109a75750610403565b5f7f405787fa12a823e0f2b7631cc41b3ba8828b3321ca811111fa75cd3aa3bb5ace82015560010161099a565b7f8fc60d5d000000000000000000000000000000000000000000000000000000005f5260045ffd5b604051907fad35efd4000000000000000000000000000000000000000000000000000000008252600482015260a08160248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa9081156108b1575f91610aae575b5060058110156108bc57600414610582577fb99f6e32000000000000000000000000000000000000000000000000000000005f5260045ffd5b905060a0813d60a011610b15575b81610ac960a09383611b60565b810103126101635780519060058210156101635760208101516004811015610163575060408101519060058210156101635760809150610b0b60608201611c26565b5001515081610a75565b3d9150610abc565b7fd2f096fc000000000000000000000000000000000000000000000000000000005f5260045ffd5b7f6c586317000000000000000000000000000000000000000000000000000000005f5260045ffd5b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635760206bffffffffffffffffffffffff60045416604051908152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261016357602060ff60045460801c166040519015158152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610163576020610c31611bd3565b6040519015158152f35b346101635760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635760243567ffffffffffffffff811161016357610c8a903690600401611af9565b505060443567ffffffffffffffff811161016357610cac903690600401611af9565b9060643567ffffffffffffffff811161016357610ccd903690600401611af9565b9073ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000163303610f8457610d13611d6e565b610b1d575f600355600454916bffffffffffffffffffffffff83169463ffffffff8460601c16945f927fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe185360301935b838110610e1c576bffffffffffffffffffffffff89166fffffffff00000000000000000000000060608a901b167fffffffffffffffffffffffffffffffff000000000000000000000000000000008916178117600455610dc1611bd3565b15610e11577fb0c74813aa0d8b6004b57c1187b294906044c3399d8002327a737f100d33f532602073ffffffffffffffffffffffffffffffffffffffff610e06611c53565b1692604051908152a2005b50610e1a611f94565b005b63ffffffff610e2a82611ba1565b90549060031b1c1690610e3e818686611bc3565b356004811015610163578382101561061c578160051b8801358781121561016357880180359067ffffffffffffffff821161016357602001813603811361016357610e8892612109565b90158015610f4d575b8015610f37575b15610ee85750610ea9818686611bc3565b35916004831015610163577f2c531f35bbe9ece37c18f13b5a24d638b7a54d8041610eb312af46a307eb58566020600194604051908152a25b01610d63565b90916bffffffffffffffffffffffff8b168211610f0a575b5050600190610ee2565b919950975060010163ffffffff81116108ff576bffffffffffffffffffffffff600191981698908a610f00565b50610f4183611ac1565b505460a01c8111610e98565b506bffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168110610e91565b7f99fab4c8000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635760206040516bffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635761104c611bd3565b15806110e6575b6110be5761105f611e8f565b600554801561109657610e1a905f6005557f0000000000000000000000000000000000000000000000000000000000000000611d2e565b7f86fdb19c000000000000000000000000000000000000000000000000000000005f5260045ffd5b7f17be5b7b000000000000000000000000000000000000000000000000000000005f5260045ffd5b506110ef611d6e565b15611053565b346101635760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610163576004355f548110156101635761113b606091611ac1565b50600181549101546040519173ffffffffffffffffffffffffffffffffffffffff8116835260a01c60208301526040820152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261016357602060405167ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b6111da36611a4f565b919067ffffffffffffffff7f000000000000000000000000000000000000000000000000000000000000000016421015611616576bffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168034106115e7575060a883036115bf5760a46020927fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f8660405197889687957f6e62937f00000000000000000000000000000000000000000000000000000000875233600488015260248701527f0000000000000000000000000000000000000000000000000000000000000000604487015260806064870152816084870152868601375f858286010152011681010301815f73ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165af19081156108b1575f9161158d575b505f546bffffffffffffffffffffffff341161155c576040516060810181811067ffffffffffffffff8211176104b85760405233815260208101906bffffffffffffffffffffffff3416825260408101848152680100000000000000008410156104b857600184015f556113ac84611ac1565b939093611530577fffffffffffffffffffffffff000000000000000000000000000000000000000073ffffffffffffffffffffffffffffffffffffffff60019451169182828754161786555160a01b161783555191015561140c81611e37565b91600154680100000000000000008110156104b8576001810160015560015481101561061c5760015f527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf68101849055805b61149b575b60208383604051348152827f6cc92317b00587d2a64ece5b73e3f5ab0b0cb1b8b6383f84e74ccc4e794293a1853393a4604051908152f35b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff810160011c9060015f5284827fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf601541061152a5760015f527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf68281018054929091018054909155558061145e565b50611463565b7f4e487b71000000000000000000000000000000000000000000000000000000005f525f60045260245ffd5b7f6dfcc650000000000000000000000000000000000000000000000000000000005f5260606004523460245260445ffd5b90506020813d6020116115b7575b816115a860209383611b60565b81010312610163575181611339565b3d915061159b565b7fb42c3587000000000000000000000000000000000000000000000000000000005f5260045ffd5b7f4a77f2fa000000000000000000000000000000000000000000000000000000005f523460045260245260445ffd5b7f36b6b46d000000000000000000000000000000000000000000000000000000005f5260045ffd5b346101635760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101635760043561167981611ac1565b50908154918260a01c9160018101908181116108ff576004549163ffffffff8360601c1614906116a7611bd3565b1561170c575080611703575b6116e2575b505b81156110965773ffffffffffffffffffffffffffffffffffffffff610e1a9316809155611d2e565b916bffffffffffffffffffffffff6116fc92931690611b37565b90836116b8565b508215156116b3565b9150611716611d6e565b15918261174d575b5050156116ba577f2fdccd7b000000000000000000000000000000000000000000000000000000005f5260045ffd5b909150811561175f575b50848061171e565b6117699150611dca565b84611757565b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610163576117a5611bd3565b156110be5760045460ff8160801c16801561187c575b61109657807001000000000000000000000000000000007fffffffffffffffffffffffffffffff00ffffffffffffffffffffffffffffffff610e1a9316176004556bffffffffffffffffffffffff611811611c53565b9116907f15bff754355d68fa38fb3ca8459829a807947cbf186c0f47d283d8dbbfcad568602073ffffffffffffffffffffffffffffffffffffffff604051938585521692a27f0000000000000000000000000000000000000000000000000000000000000000611d2e565b5063ffffffff8160601c16156117bb565b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261016357602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261016357602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610163575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610163576020600354604051908152f35b6119ad36611a4f565b50505073ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000163303611a23576119f934600554611b2a565b6005556003541580611a14575b611a0c57005b610e1a611f94565b50611a1d611bd3565b15611a06565b7f04de6220000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b60407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc820112610163576004359160243567ffffffffffffffff811161016357826023820112156101635780600401359267ffffffffffffffff84116101635760248483010111610163576024019190565b5f5481101561061c575f80805260019190911b7f290decd9548b62a8d60345a988386fc84ba6bc95484008f6362f93160ef3e5630191565b9181601f840112156101635782359167ffffffffffffffff8311610163576020808501948460051b01011161016357565b919082018092116108ff57565b919082039182116108ff57565b6080810190811067ffffffffffffffff8211176104b857604052565b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff8211176104b857604052565b9060025482101561061c5760025f52601c60205f208360031c019260021b1690565b919081101561061c5760051b0190565b67ffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001642101580611c1c575b80611c0f5790565b50611c18612081565b1590565b5060035415611c07565b519067ffffffffffffffff8216820361016357565b67ffffffffffffffff81116104b85760051b60200190565b63ffffffff60045460601c1680151580611cc3575b15611cbe577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0163ffffffff81116108ff57611cb873ffffffffffffffffffffffffffffffffffffffff91611ac1565b50541690565b505f90565b50611ccc611bd3565b611c68565b3d15611d29573d9067ffffffffffffffff82116104b85760405191611d1e60207fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f8401160184611b60565b82523d5f602084013e565b606090565b5f80809381935af1611d3e611cd1565b5015611d4657565b7f90b8ec18000000000000000000000000000000000000000000000000000000005f5260045ffd5b62278d0067ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000160167ffffffffffffffff81116108ff5767ffffffffffffffff16421180611dc15790565b50611c18611bd3565b611dd381611ac1565b505460a01c6bffffffffffffffffffffffff600454161015611cbe57600354611e1357611e0e611e016120d7565b90549060031b1c91611e37565b101590565b6002541561061c5760025f52611e0e611e3563ffffffff60205f205416611e37565b915b611e4081611ac1565b505460a01c6bffffffffffffffffffffffff036bffffffffffffffffffffffff81116108ff5760a01b7fffffffffffffffffffffffff0000000000000000000000000000000000000000161790565b73ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000166040517f75807250000000000000000000000000000000000000000000000000000000008152306004820152602081602481855afa9081156108b1575f91611f62575b50611f115750565b803b15610163575f80916004604051809481937f3ccfd60b0000000000000000000000000000000000000000000000000000000083525af180156108b157611f565750565b5f611f6091611b60565b565b90506020813d602011611f8c575b81611f7d60209383611b60565b8101031261016357515f611f09565b3d9150611f70565b6005545f90303b15610163576040517fa475b5dd0000000000000000000000000000000000000000000000000000000081525f8160048185305af1908161206c575b5061205457507f08b9f7da792b9f6f3cc0a727dd0beb49716bbf722886c5b17411d0ba3ffb844f906040612008611cd1565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f6020845195869482865280519283918282890152018787015e85828601015201168101030190a1565b6120619150600554611b37565b600555611f60611e8f565b6120799193505f90611b60565b5f915f611fd6565b60015415158061208e5790565b506120976120d7565b90549060031b1c60a01c6bffffffffffffffffffffffff036bffffffffffffffffffffffff81116108ff576bffffffffffffffffffffffff600454161090565b6001541561061c5760015f9081527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf691565b60048110156108bc5760011480159061216a575b61216257359060208110612132575b50600191565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff9060200360031b1b165f61212c565b50505f905f90565b50602082141561211d565b60015480156121d7577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0160015481101561061c5760015f8181527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf683015555565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603160045260245ffd5b939291907f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff821015612358578160011b946001860195600281018381105f146122ef576002600183612259865f5260205f2090565b0101549261226a855f5260205f2090565b0101549061227987848a61235f565b80156122de575b612290575b505050505050505050565b6122d0986122a56122b0936122cb958b61235f565b829015159118021890565b5f838152602090208082018054919096018054909655909455565b612204565b5f8080808080808080612285565b506122ea87838a61235f565b612280565b508287949710612303575b50505050505050565b84600161232092612317855f5260205f2090565b0101548761235f565b61232b575b806122fa565b5f81815260209020808401805491909701805490975590955561234d94612204565b5f8080808080612325565b5050505050565b600114612393577f4e487b71000000000000000000000000000000000000000000000000000000005f52605160045260245ffd5b109056",
}

// OpenAuction is an auto generated Go binding around an Ethereum contract.
type OpenAuction struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *OpenAuction) GetABI() abi.ABI {
	return c.abi
}

// NewOpenAuction creates a new instance of OpenAuction.
func NewOpenAuction() *OpenAuction {
	parsed, err := OpenAuctionMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &OpenAuction{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *OpenAuction) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address gateway_, address alarms_, address seller_, bytes32 keyId_, uint64 closesAt_, uint96 reservePrice_, uint96 minimumDeposit_) payable returns()
func (openAuction *OpenAuction) PackConstructor(gateway_ common.Address, alarms_ common.Address, seller_ common.Address, keyId_ [32]byte, closesAt_ uint64, reservePrice_ *big.Int, minimumDeposit_ *big.Int) []byte {
	enc, err := openAuction.abi.Pack("", gateway_, alarms_, seller_, keyId_, closesAt_, reservePrice_, minimumDeposit_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackAlarm is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xbb7e8c28.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function alarm() view returns(bytes32)
func (openAuction *OpenAuction) PackAlarm() []byte {
	enc, err := openAuction.abi.Pack("alarm")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAlarm is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xbb7e8c28.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function alarm() view returns(bytes32)
func (openAuction *OpenAuction) TryPackAlarm() ([]byte, error) {
	return openAuction.abi.Pack("alarm")
}

// UnpackAlarm is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xbb7e8c28.
//
// Solidity: function alarm() view returns(bytes32)
func (openAuction *OpenAuction) UnpackAlarm(data []byte) ([32]byte, error) {
	out, err := openAuction.abi.Unpack("alarm", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackAlarms is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xe0a2b8d9.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function alarms() view returns(address)
func (openAuction *OpenAuction) PackAlarms() []byte {
	enc, err := openAuction.abi.Pack("alarms")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackAlarms is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xe0a2b8d9.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function alarms() view returns(address)
func (openAuction *OpenAuction) TryPackAlarms() ([]byte, error) {
	return openAuction.abi.Pack("alarms")
}

// UnpackAlarms is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xe0a2b8d9.
//
// Solidity: function alarms() view returns(address)
func (openAuction *OpenAuction) UnpackAlarms(data []byte) (common.Address, error) {
	out, err := openAuction.abi.Unpack("alarms", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackBid is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x38263e82.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function bid(bytes32 salt, bytes ciphertext) payable returns(uint256 number)
func (openAuction *OpenAuction) PackBid(salt [32]byte, ciphertext []byte) []byte {
	enc, err := openAuction.abi.Pack("bid", salt, ciphertext)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBid is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x38263e82.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function bid(bytes32 salt, bytes ciphertext) payable returns(uint256 number)
func (openAuction *OpenAuction) TryPackBid(salt [32]byte, ciphertext []byte) ([]byte, error) {
	return openAuction.abi.Pack("bid", salt, ciphertext)
}

// UnpackBid is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x38263e82.
//
// Solidity: function bid(bytes32 salt, bytes ciphertext) payable returns(uint256 number)
func (openAuction *OpenAuction) UnpackBid(data []byte) (*big.Int, error) {
	out, err := openAuction.abi.Unpack("bid", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackBidCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb40a5627.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function bidCount() view returns(uint256)
func (openAuction *OpenAuction) PackBidCount() []byte {
	enc, err := openAuction.abi.Pack("bidCount")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBidCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb40a5627.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function bidCount() view returns(uint256)
func (openAuction *OpenAuction) TryPackBidCount() ([]byte, error) {
	return openAuction.abi.Pack("bidCount")
}

// UnpackBidCount is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xb40a5627.
//
// Solidity: function bidCount() view returns(uint256)
func (openAuction *OpenAuction) UnpackBidCount(data []byte) (*big.Int, error) {
	out, err := openAuction.abi.Unpack("bidCount", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackBids is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x4423c5f1.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function bids(uint256 ) view returns(address bidder, uint96 deposit, bytes32 handle)
func (openAuction *OpenAuction) PackBids(arg0 *big.Int) []byte {
	enc, err := openAuction.abi.Pack("bids", arg0)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBids is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x4423c5f1.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function bids(uint256 ) view returns(address bidder, uint96 deposit, bytes32 handle)
func (openAuction *OpenAuction) TryPackBids(arg0 *big.Int) ([]byte, error) {
	return openAuction.abi.Pack("bids", arg0)
}

// BidsOutput serves as a container for the return parameters of contract
// method Bids.
type BidsOutput struct {
	Bidder  common.Address
	Deposit *big.Int
	Handle  [32]byte
}

// UnpackBids is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x4423c5f1.
//
// Solidity: function bids(uint256 ) view returns(address bidder, uint96 deposit, bytes32 handle)
func (openAuction *OpenAuction) UnpackBids(data []byte) (BidsOutput, error) {
	out, err := openAuction.abi.Unpack("bids", data)
	outstruct := new(BidsOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.Bidder = *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	outstruct.Deposit = abi.ConvertType(out[1], new(big.Int)).(*big.Int)
	outstruct.Handle = *abi.ConvertType(out[2], new([32]byte)).(*[32]byte)
	return *outstruct, nil
}

// PackBidsOpened is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7aaefa38.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function bidsOpened(uint256 , bytes32[] , uint8[] statuses, bytes[] plaintexts) returns()
func (openAuction *OpenAuction) PackBidsOpened(arg0 *big.Int, arg1 [][32]byte, statuses []uint8, plaintexts [][]byte) []byte {
	enc, err := openAuction.abi.Pack("bidsOpened", arg0, arg1, statuses, plaintexts)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBidsOpened is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7aaefa38.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function bidsOpened(uint256 , bytes32[] , uint8[] statuses, bytes[] plaintexts) returns()
func (openAuction *OpenAuction) TryPackBidsOpened(arg0 *big.Int, arg1 [][32]byte, statuses []uint8, plaintexts [][]byte) ([]byte, error) {
	return openAuction.abi.Pack("bidsOpened", arg0, arg1, statuses, plaintexts)
}

// PackBudget is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xed01bf29.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function budget() view returns(uint256)
func (openAuction *OpenAuction) PackBudget() []byte {
	enc, err := openAuction.abi.Pack("budget")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBudget is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xed01bf29.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function budget() view returns(uint256)
func (openAuction *OpenAuction) TryPackBudget() ([]byte, error) {
	return openAuction.abi.Pack("budget")
}

// UnpackBudget is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xed01bf29.
//
// Solidity: function budget() view returns(uint256)
func (openAuction *OpenAuction) UnpackBudget(data []byte) (*big.Int, error) {
	out, err := openAuction.abi.Unpack("budget", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackClosesAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x39a3a99a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function closesAt() view returns(uint64)
func (openAuction *OpenAuction) PackClosesAt() []byte {
	enc, err := openAuction.abi.Pack("closesAt")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackClosesAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x39a3a99a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function closesAt() view returns(uint64)
func (openAuction *OpenAuction) TryPackClosesAt() ([]byte, error) {
	return openAuction.abi.Pack("closesAt")
}

// UnpackClosesAt is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x39a3a99a.
//
// Solidity: function closesAt() view returns(uint64)
func (openAuction *OpenAuction) UnpackClosesAt(data []byte) (uint64, error) {
	out, err := openAuction.abi.Unpack("closesAt", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function gateway() view returns(address)
func (openAuction *OpenAuction) PackGateway() []byte {
	enc, err := openAuction.abi.Pack("gateway")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function gateway() view returns(address)
func (openAuction *OpenAuction) TryPackGateway() ([]byte, error) {
	return openAuction.abi.Pack("gateway")
}

// UnpackGateway is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x116191b6.
//
// Solidity: function gateway() view returns(address)
func (openAuction *OpenAuction) UnpackGateway(data []byte) (common.Address, error) {
	out, err := openAuction.abi.Unpack("gateway", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackIsDecided is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8e599743.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function isDecided() view returns(bool)
func (openAuction *OpenAuction) PackIsDecided() []byte {
	enc, err := openAuction.abi.Pack("isDecided")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackIsDecided is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8e599743.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function isDecided() view returns(bool)
func (openAuction *OpenAuction) TryPackIsDecided() ([]byte, error) {
	return openAuction.abi.Pack("isDecided")
}

// UnpackIsDecided is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x8e599743.
//
// Solidity: function isDecided() view returns(bool)
func (openAuction *OpenAuction) UnpackIsDecided(data []byte) (bool, error) {
	out, err := openAuction.abi.Unpack("isDecided", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackKeyId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xaf7c2a36.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyId() view returns(bytes32)
func (openAuction *OpenAuction) PackKeyId() []byte {
	enc, err := openAuction.abi.Pack("keyId")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xaf7c2a36.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyId() view returns(bytes32)
func (openAuction *OpenAuction) TryPackKeyId() ([]byte, error) {
	return openAuction.abi.Pack("keyId")
}

// UnpackKeyId is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xaf7c2a36.
//
// Solidity: function keyId() view returns(bytes32)
func (openAuction *OpenAuction) UnpackKeyId(data []byte) ([32]byte, error) {
	out, err := openAuction.abi.Unpack("keyId", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackMinimumDeposit is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x636bfbab.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function minimumDeposit() view returns(uint96)
func (openAuction *OpenAuction) PackMinimumDeposit() []byte {
	enc, err := openAuction.abi.Pack("minimumDeposit")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackMinimumDeposit is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x636bfbab.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function minimumDeposit() view returns(uint96)
func (openAuction *OpenAuction) TryPackMinimumDeposit() ([]byte, error) {
	return openAuction.abi.Pack("minimumDeposit")
}

// UnpackMinimumDeposit is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x636bfbab.
//
// Solidity: function minimumDeposit() view returns(uint96)
func (openAuction *OpenAuction) UnpackMinimumDeposit(data []byte) (*big.Int, error) {
	out, err := openAuction.abi.Unpack("minimumDeposit", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackOnAlarm is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0052b732.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function onAlarm(bytes32 alarm, bytes data) payable returns()
func (openAuction *OpenAuction) PackOnAlarm(alarm [32]byte, data []byte) []byte {
	enc, err := openAuction.abi.Pack("onAlarm", alarm, data)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackOnAlarm is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0052b732.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function onAlarm(bytes32 alarm, bytes data) payable returns()
func (openAuction *OpenAuction) TryPackOnAlarm(alarm [32]byte, data []byte) ([]byte, error) {
	return openAuction.abi.Pack("onAlarm", alarm, data)
}

// PackPrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa035b1fe.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function price() view returns(uint96)
func (openAuction *OpenAuction) PackPrice() []byte {
	enc, err := openAuction.abi.Pack("price")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa035b1fe.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function price() view returns(uint96)
func (openAuction *OpenAuction) TryPackPrice() ([]byte, error) {
	return openAuction.abi.Pack("price")
}

// UnpackPrice is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xa035b1fe.
//
// Solidity: function price() view returns(uint96)
func (openAuction *OpenAuction) UnpackPrice(data []byte) (*big.Int, error) {
	out, err := openAuction.abi.Unpack("price", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackRequestId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x006d6cae.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function requestId() view returns(uint256)
func (openAuction *OpenAuction) PackRequestId() []byte {
	enc, err := openAuction.abi.Pack("requestId")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRequestId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x006d6cae.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function requestId() view returns(uint256)
func (openAuction *OpenAuction) TryPackRequestId() ([]byte, error) {
	return openAuction.abi.Pack("requestId")
}

// UnpackRequestId is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x006d6cae.
//
// Solidity: function requestId() view returns(uint256)
func (openAuction *OpenAuction) UnpackRequestId(data []byte) (*big.Int, error) {
	out, err := openAuction.abi.Unpack("requestId", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackReservePrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb2e1eed.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function reservePrice() view returns(uint96)
func (openAuction *OpenAuction) PackReservePrice() []byte {
	enc, err := openAuction.abi.Pack("reservePrice")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackReservePrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb2e1eed.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function reservePrice() view returns(uint96)
func (openAuction *OpenAuction) TryPackReservePrice() ([]byte, error) {
	return openAuction.abi.Pack("reservePrice")
}

// UnpackReservePrice is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdb2e1eed.
//
// Solidity: function reservePrice() view returns(uint96)
func (openAuction *OpenAuction) UnpackReservePrice(data []byte) (*big.Int, error) {
	out, err := openAuction.abi.Unpack("reservePrice", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackReturnBudget is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x46f9cc54.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function returnBudget() returns()
func (openAuction *OpenAuction) PackReturnBudget() []byte {
	enc, err := openAuction.abi.Pack("returnBudget")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackReturnBudget is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x46f9cc54.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function returnBudget() returns()
func (openAuction *OpenAuction) TryPackReturnBudget() ([]byte, error) {
	return openAuction.abi.Pack("returnBudget")
}

// PackReveal is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa475b5dd.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function reveal() payable returns()
func (openAuction *OpenAuction) PackReveal() []byte {
	enc, err := openAuction.abi.Pack("reveal")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackReveal is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa475b5dd.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function reveal() payable returns()
func (openAuction *OpenAuction) TryPackReveal() ([]byte, error) {
	return openAuction.abi.Pack("reveal")
}

// PackSeller is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x08551a53.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function seller() view returns(address)
func (openAuction *OpenAuction) PackSeller() []byte {
	enc, err := openAuction.abi.Pack("seller")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSeller is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x08551a53.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function seller() view returns(address)
func (openAuction *OpenAuction) TryPackSeller() ([]byte, error) {
	return openAuction.abi.Pack("seller")
}

// UnpackSeller is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x08551a53.
//
// Solidity: function seller() view returns(address)
func (openAuction *OpenAuction) UnpackSeller(data []byte) (common.Address, error) {
	out, err := openAuction.abi.Unpack("seller", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackSettle is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x11da60b4.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function settle() returns()
func (openAuction *OpenAuction) PackSettle() []byte {
	enc, err := openAuction.abi.Pack("settle")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSettle is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x11da60b4.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function settle() returns()
func (openAuction *OpenAuction) TryPackSettle() ([]byte, error) {
	return openAuction.abi.Pack("settle")
}

// PackSettled is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8f775839.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function settled() view returns(bool)
func (openAuction *OpenAuction) PackSettled() []byte {
	enc, err := openAuction.abi.Pack("settled")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSettled is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8f775839.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function settled() view returns(bool)
func (openAuction *OpenAuction) TryPackSettled() ([]byte, error) {
	return openAuction.abi.Pack("settled")
}

// UnpackSettled is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x8f775839.
//
// Solidity: function settled() view returns(bool)
func (openAuction *OpenAuction) UnpackSettled(data []byte) (bool, error) {
	out, err := openAuction.abi.Unpack("settled", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackWinner is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdfbf53ae.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function winner() view returns(address)
func (openAuction *OpenAuction) PackWinner() []byte {
	enc, err := openAuction.abi.Pack("winner")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWinner is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdfbf53ae.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function winner() view returns(address)
func (openAuction *OpenAuction) TryPackWinner() ([]byte, error) {
	return openAuction.abi.Pack("winner")
}

// UnpackWinner is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdfbf53ae.
//
// Solidity: function winner() view returns(address)
func (openAuction *OpenAuction) UnpackWinner(data []byte) (common.Address, error) {
	out, err := openAuction.abi.Unpack("winner", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2e1a7d4d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function withdraw(uint256 number) returns()
func (openAuction *OpenAuction) PackWithdraw(number *big.Int) []byte {
	enc, err := openAuction.abi.Pack("withdraw", number)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2e1a7d4d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function withdraw(uint256 number) returns()
func (openAuction *OpenAuction) TryPackWithdraw(number *big.Int) ([]byte, error) {
	return openAuction.abi.Pack("withdraw", number)
}

// OpenAuctionAuctionDecided represents a AuctionDecided event raised by the OpenAuction contract.
type OpenAuctionAuctionDecided struct {
	Winner common.Address
	Price  *big.Int
	Raw    *types.Log // Blockchain specific contextual infos
}

const OpenAuctionAuctionDecidedEventName = "AuctionDecided"

// ContractEventName returns the user-defined event name.
func (OpenAuctionAuctionDecided) ContractEventName() string {
	return OpenAuctionAuctionDecidedEventName
}

// UnpackAuctionDecidedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AuctionDecided(address indexed winner, uint256 price)
func (openAuction *OpenAuction) UnpackAuctionDecidedEvent(log *types.Log) (*OpenAuctionAuctionDecided, error) {
	event := "AuctionDecided"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != openAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(OpenAuctionAuctionDecided)
	if len(log.Data) > 0 {
		if err := openAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range openAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// OpenAuctionAuctionSettled represents a AuctionSettled event raised by the OpenAuction contract.
type OpenAuctionAuctionSettled struct {
	Winner common.Address
	Price  *big.Int
	Raw    *types.Log // Blockchain specific contextual infos
}

const OpenAuctionAuctionSettledEventName = "AuctionSettled"

// ContractEventName returns the user-defined event name.
func (OpenAuctionAuctionSettled) ContractEventName() string {
	return OpenAuctionAuctionSettledEventName
}

// UnpackAuctionSettledEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AuctionSettled(address indexed winner, uint256 price)
func (openAuction *OpenAuction) UnpackAuctionSettledEvent(log *types.Log) (*OpenAuctionAuctionSettled, error) {
	event := "AuctionSettled"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != openAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(OpenAuctionAuctionSettled)
	if len(log.Data) > 0 {
		if err := openAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range openAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// OpenAuctionBidPlaced represents a BidPlaced event raised by the OpenAuction contract.
type OpenAuctionBidPlaced struct {
	Bid     *big.Int
	Bidder  common.Address
	Handle  [32]byte
	Deposit *big.Int
	Raw     *types.Log // Blockchain specific contextual infos
}

const OpenAuctionBidPlacedEventName = "BidPlaced"

// ContractEventName returns the user-defined event name.
func (OpenAuctionBidPlaced) ContractEventName() string {
	return OpenAuctionBidPlacedEventName
}

// UnpackBidPlacedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event BidPlaced(uint256 indexed bid, address indexed bidder, bytes32 indexed handle, uint256 deposit)
func (openAuction *OpenAuction) UnpackBidPlacedEvent(log *types.Log) (*OpenAuctionBidPlaced, error) {
	event := "BidPlaced"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != openAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(OpenAuctionBidPlaced)
	if len(log.Data) > 0 {
		if err := openAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range openAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// OpenAuctionBidVoid represents a BidVoid event raised by the OpenAuction contract.
type OpenAuctionBidVoid struct {
	Bid    *big.Int
	Status uint8
	Raw    *types.Log // Blockchain specific contextual infos
}

const OpenAuctionBidVoidEventName = "BidVoid"

// ContractEventName returns the user-defined event name.
func (OpenAuctionBidVoid) ContractEventName() string {
	return OpenAuctionBidVoidEventName
}

// UnpackBidVoidEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event BidVoid(uint256 indexed bid, uint8 status)
func (openAuction *OpenAuction) UnpackBidVoidEvent(log *types.Log) (*OpenAuctionBidVoid, error) {
	event := "BidVoid"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != openAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(OpenAuctionBidVoid)
	if len(log.Data) > 0 {
		if err := openAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range openAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// OpenAuctionRevealRequested represents a RevealRequested event raised by the OpenAuction contract.
type OpenAuctionRevealRequested struct {
	RequestId *big.Int
	Bids      *big.Int
	Raw       *types.Log // Blockchain specific contextual infos
}

const OpenAuctionRevealRequestedEventName = "RevealRequested"

// ContractEventName returns the user-defined event name.
func (OpenAuctionRevealRequested) ContractEventName() string {
	return OpenAuctionRevealRequestedEventName
}

// UnpackRevealRequestedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event RevealRequested(uint256 indexed requestId, uint256 bids)
func (openAuction *OpenAuction) UnpackRevealRequestedEvent(log *types.Log) (*OpenAuctionRevealRequested, error) {
	event := "RevealRequested"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != openAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(OpenAuctionRevealRequested)
	if len(log.Data) > 0 {
		if err := openAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range openAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// OpenAuctionRoundNotRequested represents a RoundNotRequested event raised by the OpenAuction contract.
type OpenAuctionRoundNotRequested struct {
	Reason []byte
	Raw    *types.Log // Blockchain specific contextual infos
}

const OpenAuctionRoundNotRequestedEventName = "RoundNotRequested"

// ContractEventName returns the user-defined event name.
func (OpenAuctionRoundNotRequested) ContractEventName() string {
	return OpenAuctionRoundNotRequestedEventName
}

// UnpackRoundNotRequestedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event RoundNotRequested(bytes reason)
func (openAuction *OpenAuction) UnpackRoundNotRequestedEvent(log *types.Log) (*OpenAuctionRoundNotRequested, error) {
	event := "RoundNotRequested"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != openAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(OpenAuctionRoundNotRequested)
	if len(log.Data) > 0 {
		if err := openAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range openAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (openAuction *OpenAuction) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], openAuction.abi.Errors["AlarmClientNoAlarmContract"].ID.Bytes()[:4]) {
		return openAuction.UnpackAlarmClientNoAlarmContractError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["AlarmClientOnlyAlarms"].ID.Bytes()[:4]) {
		return openAuction.UnpackAlarmClientOnlyAlarmsError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["AlreadyDecided"].ID.Bytes()[:4]) {
		return openAuction.UnpackAlreadyDecidedError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["AuctionAbandoned"].ID.Bytes()[:4]) {
		return openAuction.UnpackAuctionAbandonedError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["AuctionClosed"].ID.Bytes()[:4]) {
		return openAuction.UnpackAuctionClosedError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["AuctionStillOpen"].ID.Bytes()[:4]) {
		return openAuction.UnpackAuctionStillOpenError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["BidInPlay"].ID.Bytes()[:4]) {
		return openAuction.UnpackBidInPlayError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["BidSizeWrong"].ID.Bytes()[:4]) {
		return openAuction.UnpackBidSizeWrongError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["DepositTooSmall"].ID.Bytes()[:4]) {
		return openAuction.UnpackDepositTooSmallError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["GatewayClientOnlyGateway"].ID.Bytes()[:4]) {
		return openAuction.UnpackGatewayClientOnlyGatewayError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["GatewayDeploymentTooOld"].ID.Bytes()[:4]) {
		return openAuction.UnpackGatewayDeploymentTooOldError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["NotDecided"].ID.Bytes()[:4]) {
		return openAuction.UnpackNotDecidedError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["NothingDue"].ID.Bytes()[:4]) {
		return openAuction.UnpackNothingDueError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["PricesInvalid"].ID.Bytes()[:4]) {
		return openAuction.UnpackPricesInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["RevealPending"].ID.Bytes()[:4]) {
		return openAuction.UnpackRevealPendingError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["SafeCastOverflowedUintDowncast"].ID.Bytes()[:4]) {
		return openAuction.UnpackSafeCastOverflowedUintDowncastError(raw[4:])
	}
	if bytes.Equal(raw[:4], openAuction.abi.Errors["TransferFailed"].ID.Bytes()[:4]) {
		return openAuction.UnpackTransferFailedError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// OpenAuctionAlarmClientNoAlarmContract represents a AlarmClientNoAlarmContract error raised by the OpenAuction contract.
type OpenAuctionAlarmClientNoAlarmContract struct {
	Alarms common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AlarmClientNoAlarmContract(address alarms)
func OpenAuctionAlarmClientNoAlarmContractErrorID() common.Hash {
	return common.HexToHash("0x18c5ab213f6071d5f29eceb078398cfe317f63c858fad79f0e0f2a531838d104")
}

// UnpackAlarmClientNoAlarmContractError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AlarmClientNoAlarmContract(address alarms)
func (openAuction *OpenAuction) UnpackAlarmClientNoAlarmContractError(raw []byte) (*OpenAuctionAlarmClientNoAlarmContract, error) {
	out := new(OpenAuctionAlarmClientNoAlarmContract)
	if err := openAuction.abi.UnpackIntoInterface(out, "AlarmClientNoAlarmContract", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionAlarmClientOnlyAlarms represents a AlarmClientOnlyAlarms error raised by the OpenAuction contract.
type OpenAuctionAlarmClientOnlyAlarms struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AlarmClientOnlyAlarms(address caller)
func OpenAuctionAlarmClientOnlyAlarmsErrorID() common.Hash {
	return common.HexToHash("0x04de62200f0a0dcd5490ea09c46bdd413400ef95347675b12e158a0157cd1207")
}

// UnpackAlarmClientOnlyAlarmsError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AlarmClientOnlyAlarms(address caller)
func (openAuction *OpenAuction) UnpackAlarmClientOnlyAlarmsError(raw []byte) (*OpenAuctionAlarmClientOnlyAlarms, error) {
	out := new(OpenAuctionAlarmClientOnlyAlarms)
	if err := openAuction.abi.UnpackIntoInterface(out, "AlarmClientOnlyAlarms", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionAlreadyDecided represents a AlreadyDecided error raised by the OpenAuction contract.
type OpenAuctionAlreadyDecided struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AlreadyDecided()
func OpenAuctionAlreadyDecidedErrorID() common.Hash {
	return common.HexToHash("0x8fc60d5de8a264c7f40e3e1b3c8556bdbf8ce2c7140cc09bbaf745a0b05f1f1d")
}

// UnpackAlreadyDecidedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AlreadyDecided()
func (openAuction *OpenAuction) UnpackAlreadyDecidedError(raw []byte) (*OpenAuctionAlreadyDecided, error) {
	out := new(OpenAuctionAlreadyDecided)
	if err := openAuction.abi.UnpackIntoInterface(out, "AlreadyDecided", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionAuctionAbandoned represents a AuctionAbandoned error raised by the OpenAuction contract.
type OpenAuctionAuctionAbandoned struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AuctionAbandoned()
func OpenAuctionAuctionAbandonedErrorID() common.Hash {
	return common.HexToHash("0xd2f096fc9e70fc568ce44f9fd6544a619086eaee3146c09f5eb8182fc61827a6")
}

// UnpackAuctionAbandonedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AuctionAbandoned()
func (openAuction *OpenAuction) UnpackAuctionAbandonedError(raw []byte) (*OpenAuctionAuctionAbandoned, error) {
	out := new(OpenAuctionAuctionAbandoned)
	if err := openAuction.abi.UnpackIntoInterface(out, "AuctionAbandoned", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionAuctionClosed represents a AuctionClosed error raised by the OpenAuction contract.
type OpenAuctionAuctionClosed struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AuctionClosed()
func OpenAuctionAuctionClosedErrorID() common.Hash {
	return common.HexToHash("0x36b6b46dc27de0e2e7407f09bfad8e27b837c2ce3153a08fdebf9279d2cd22b7")
}

// UnpackAuctionClosedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AuctionClosed()
func (openAuction *OpenAuction) UnpackAuctionClosedError(raw []byte) (*OpenAuctionAuctionClosed, error) {
	out := new(OpenAuctionAuctionClosed)
	if err := openAuction.abi.UnpackIntoInterface(out, "AuctionClosed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionAuctionStillOpen represents a AuctionStillOpen error raised by the OpenAuction contract.
type OpenAuctionAuctionStillOpen struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AuctionStillOpen()
func OpenAuctionAuctionStillOpenErrorID() common.Hash {
	return common.HexToHash("0x6c5863172f76d9df397dae4a73f5e4b3515b1a79f7bf9b1211db7c1f70125d44")
}

// UnpackAuctionStillOpenError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AuctionStillOpen()
func (openAuction *OpenAuction) UnpackAuctionStillOpenError(raw []byte) (*OpenAuctionAuctionStillOpen, error) {
	out := new(OpenAuctionAuctionStillOpen)
	if err := openAuction.abi.UnpackIntoInterface(out, "AuctionStillOpen", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionBidInPlay represents a BidInPlay error raised by the OpenAuction contract.
type OpenAuctionBidInPlay struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error BidInPlay()
func OpenAuctionBidInPlayErrorID() common.Hash {
	return common.HexToHash("0x2fdccd7b70eed4fc0ec8f47598e7145bf76a2ee2b4c915d81114a4355975bdd3")
}

// UnpackBidInPlayError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error BidInPlay()
func (openAuction *OpenAuction) UnpackBidInPlayError(raw []byte) (*OpenAuctionBidInPlay, error) {
	out := new(OpenAuctionBidInPlay)
	if err := openAuction.abi.UnpackIntoInterface(out, "BidInPlay", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionBidSizeWrong represents a BidSizeWrong error raised by the OpenAuction contract.
type OpenAuctionBidSizeWrong struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error BidSizeWrong()
func OpenAuctionBidSizeWrongErrorID() common.Hash {
	return common.HexToHash("0xb42c3587ca1a0b26caa3a26ae52d0e02a098d33ac572382c887be3e4409802fe")
}

// UnpackBidSizeWrongError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error BidSizeWrong()
func (openAuction *OpenAuction) UnpackBidSizeWrongError(raw []byte) (*OpenAuctionBidSizeWrong, error) {
	out := new(OpenAuctionBidSizeWrong)
	if err := openAuction.abi.UnpackIntoInterface(out, "BidSizeWrong", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionDepositTooSmall represents a DepositTooSmall error raised by the OpenAuction contract.
type OpenAuctionDepositTooSmall struct {
	Deposit *big.Int
	Minimum *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error DepositTooSmall(uint256 deposit, uint256 minimum)
func OpenAuctionDepositTooSmallErrorID() common.Hash {
	return common.HexToHash("0x4a77f2fa62296c5cc216025004b03ed11b511d575baed7939c8b78bbe939738d")
}

// UnpackDepositTooSmallError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error DepositTooSmall(uint256 deposit, uint256 minimum)
func (openAuction *OpenAuction) UnpackDepositTooSmallError(raw []byte) (*OpenAuctionDepositTooSmall, error) {
	out := new(OpenAuctionDepositTooSmall)
	if err := openAuction.abi.UnpackIntoInterface(out, "DepositTooSmall", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionGatewayClientOnlyGateway represents a GatewayClientOnlyGateway error raised by the OpenAuction contract.
type OpenAuctionGatewayClientOnlyGateway struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func OpenAuctionGatewayClientOnlyGatewayErrorID() common.Hash {
	return common.HexToHash("0x99fab4c8c3ba2e7b1a5306a849e46ac598c97e849b737f93ee7e1cd4a7acc590")
}

// UnpackGatewayClientOnlyGatewayError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func (openAuction *OpenAuction) UnpackGatewayClientOnlyGatewayError(raw []byte) (*OpenAuctionGatewayClientOnlyGateway, error) {
	out := new(OpenAuctionGatewayClientOnlyGateway)
	if err := openAuction.abi.UnpackIntoInterface(out, "GatewayClientOnlyGateway", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionGatewayDeploymentTooOld represents a GatewayDeploymentTooOld error raised by the OpenAuction contract.
type OpenAuctionGatewayDeploymentTooOld struct {
	Reason string
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func OpenAuctionGatewayDeploymentTooOldErrorID() common.Hash {
	return common.HexToHash("0x8f4f3e66ddb6fde2547e270dd4cdbb0f872fc78190ba04d920e47e2d01226ea7")
}

// UnpackGatewayDeploymentTooOldError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func (openAuction *OpenAuction) UnpackGatewayDeploymentTooOldError(raw []byte) (*OpenAuctionGatewayDeploymentTooOld, error) {
	out := new(OpenAuctionGatewayDeploymentTooOld)
	if err := openAuction.abi.UnpackIntoInterface(out, "GatewayDeploymentTooOld", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionNotDecided represents a NotDecided error raised by the OpenAuction contract.
type OpenAuctionNotDecided struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error NotDecided()
func OpenAuctionNotDecidedErrorID() common.Hash {
	return common.HexToHash("0x17be5b7bc85784006da64301faaa7e1813a6b818391cb758dc12e1db9010f926")
}

// UnpackNotDecidedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error NotDecided()
func (openAuction *OpenAuction) UnpackNotDecidedError(raw []byte) (*OpenAuctionNotDecided, error) {
	out := new(OpenAuctionNotDecided)
	if err := openAuction.abi.UnpackIntoInterface(out, "NotDecided", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionNothingDue represents a NothingDue error raised by the OpenAuction contract.
type OpenAuctionNothingDue struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error NothingDue()
func OpenAuctionNothingDueErrorID() common.Hash {
	return common.HexToHash("0x86fdb19c22b5459ff505772dc0cccf970e16029c15b56aa5534340b6e2ac90f7")
}

// UnpackNothingDueError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error NothingDue()
func (openAuction *OpenAuction) UnpackNothingDueError(raw []byte) (*OpenAuctionNothingDue, error) {
	out := new(OpenAuctionNothingDue)
	if err := openAuction.abi.UnpackIntoInterface(out, "NothingDue", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionPricesInvalid represents a PricesInvalid error raised by the OpenAuction contract.
type OpenAuctionPricesInvalid struct {
	ReservePrice   *big.Int
	MinimumDeposit *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error PricesInvalid(uint256 reservePrice, uint256 minimumDeposit)
func OpenAuctionPricesInvalidErrorID() common.Hash {
	return common.HexToHash("0x3d8a32a3449077fe3829bd0f5caab4ddb324eed6037dc6be4e2ce099f9d5ab63")
}

// UnpackPricesInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error PricesInvalid(uint256 reservePrice, uint256 minimumDeposit)
func (openAuction *OpenAuction) UnpackPricesInvalidError(raw []byte) (*OpenAuctionPricesInvalid, error) {
	out := new(OpenAuctionPricesInvalid)
	if err := openAuction.abi.UnpackIntoInterface(out, "PricesInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionRevealPending represents a RevealPending error raised by the OpenAuction contract.
type OpenAuctionRevealPending struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error RevealPending()
func OpenAuctionRevealPendingErrorID() common.Hash {
	return common.HexToHash("0xb99f6e324abe82215b939496bd3767cb8d64e05f8cb2aa1b0680a66e4965fc82")
}

// UnpackRevealPendingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error RevealPending()
func (openAuction *OpenAuction) UnpackRevealPendingError(raw []byte) (*OpenAuctionRevealPending, error) {
	out := new(OpenAuctionRevealPending)
	if err := openAuction.abi.UnpackIntoInterface(out, "RevealPending", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionSafeCastOverflowedUintDowncast represents a SafeCastOverflowedUintDowncast error raised by the OpenAuction contract.
type OpenAuctionSafeCastOverflowedUintDowncast struct {
	Bits  uint8
	Value *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error SafeCastOverflowedUintDowncast(uint8 bits, uint256 value)
func OpenAuctionSafeCastOverflowedUintDowncastErrorID() common.Hash {
	return common.HexToHash("0x6dfcc6503a32754ce7a89698e18201fc5294fd4aad43edefee786f88423b1a12")
}

// UnpackSafeCastOverflowedUintDowncastError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error SafeCastOverflowedUintDowncast(uint8 bits, uint256 value)
func (openAuction *OpenAuction) UnpackSafeCastOverflowedUintDowncastError(raw []byte) (*OpenAuctionSafeCastOverflowedUintDowncast, error) {
	out := new(OpenAuctionSafeCastOverflowedUintDowncast)
	if err := openAuction.abi.UnpackIntoInterface(out, "SafeCastOverflowedUintDowncast", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// OpenAuctionTransferFailed represents a TransferFailed error raised by the OpenAuction contract.
type OpenAuctionTransferFailed struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error TransferFailed()
func OpenAuctionTransferFailedErrorID() common.Hash {
	return common.HexToHash("0x90b8ec1877afffd816d05d9b13947f3ff18ec5851c38bad15ec2b710f92391b1")
}

// UnpackTransferFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error TransferFailed()
func (openAuction *OpenAuction) UnpackTransferFailedError(raw []byte) (*OpenAuctionTransferFailed, error) {
	out := new(OpenAuctionTransferFailed)
	if err := openAuction.abi.UnpackIntoInterface(out, "TransferFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// PrivateMessageMetaData contains all meta data concerning the PrivateMessage contract.
var PrivateMessageMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"gateway_\",\"type\":\"address\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayClientOnlyGateway\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"string\",\"name\":\"reason\",\"type\":\"string\"}],\"name\":\"GatewayDeploymentTooOld\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"author\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"reader\",\"type\":\"address\"}],\"name\":\"MessageSent\",\"type\":\"event\"},{\"inputs\":[],\"name\":\"gateway\",\"outputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"name\",\"outputs\":[{\"internalType\":\"string\",\"name\":\"\",\"type\":\"string\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"reader\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"ciphertext\",\"type\":\"bytes\"}],\"name\":\"send\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"reader\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"}],\"name\":\"takeBack\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "PrivateMessage",
	Bin: "0x60a034607357601f6106ea38819003918201601f19168301916001600160401b03831184841017607757808492602094604052833981010312607357516001600160a01b038116810360735760805260405161065e908161008c82396080518181816099015281816102ed01526104ea0152f35b5f80fd5b634e487b7160e01b5f52604160045260245ffdfe6080806040526004361015610012575f80fd5b5f905f3560e01c90816306fdde031461050e57508063116191b6146104a057806332c32c6e146102595763a049ef641461004a575f80fd5b346101c95760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101c9578061008261063b565b73ffffffffffffffffffffffffffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001690604051907faa68d7740000000000000000000000000000000000000000000000000000000082523060048301523360248301526024356044830152602082606481865afa918215610217578492610222575b50604051917f0c1a880a0000000000000000000000000000000000000000000000000000000083526004830152602082602481865afa9182156102175784926101dc575b50823b156101d757604484928373ffffffffffffffffffffffffffffffffffffffff9560405196879586947fefd8871a00000000000000000000000000000000000000000000000000000000865260048601521660248401525af180156101cc576101b85750f35b816101c2916105fa565b6101c95780f35b80fd5b6040513d84823e3d90fd5b505050fd5b935090506020833d60201161020f575b816101f9602093836105fa565b8101031261020b57839251905f610150565b5f80fd5b3d91506101ec565b6040513d86823e3d90fd5b935090506020833d602011610251575b8161023f602093836105fa565b8101031261020b57839251905f61010c565b3d9150610232565b503461020b5760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261020b5761029161063b565b9060643567ffffffffffffffff811161020b573660238201121561020b5780600401359067ffffffffffffffff821161020b57366024838301011161020b576020602460a473ffffffffffffffffffffffffffffffffffffffff7f000000000000000000000000000000000000000000000000000000000000000016937fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f8760405198899687957f6e62937f00000000000000000000000000000000000000000000000000000000875233600488015281358288015260443560448801526080606488015282608488015201868601375f858286010152011681010301815f855af1918215610461575f9261046c575b50803b1561020b575f73ffffffffffffffffffffffffffffffffffffffff6064829660405197889384927f01c346e4000000000000000000000000000000000000000000000000000000008452886004850152169586602484015267ffffffffffffffff60448401525af19384156104615760209461044c575b5060405192827f1ff3796b932c592d9ad495f4a147a593e9e2aa5a1208de145cab7d36ebe8b218339280a48152f35b6104599193505f906105fa565b5f915f61041d565b6040513d5f823e3d90fd5b9091506020813d602011610498575b81610488602093836105fa565b8101031261020b5751905f6103a3565b3d915061047b565b3461020b575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261020b57602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b3461020b575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261020b576040810181811067ffffffffffffffff8211176105cd5760405260108152604060208201917f50726976617465206d657373616765730000000000000000000000000000000083527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f8351948593602085525180918160208701528686015e5f85828601015201168101030190f35b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff8211176105cd57604052565b6004359073ffffffffffffffffffffffffffffffffffffffff8216820361020b5756",
}

// PrivateMessage is an auto generated Go binding around an Ethereum contract.
type PrivateMessage struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *PrivateMessage) GetABI() abi.ABI {
	return c.abi
}

// NewPrivateMessage creates a new instance of PrivateMessage.
func NewPrivateMessage() *PrivateMessage {
	parsed, err := PrivateMessageMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &PrivateMessage{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *PrivateMessage) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address gateway_) returns()
func (privateMessage *PrivateMessage) PackConstructor(gateway_ common.Address) []byte {
	enc, err := privateMessage.abi.Pack("", gateway_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function gateway() view returns(address)
func (privateMessage *PrivateMessage) PackGateway() []byte {
	enc, err := privateMessage.abi.Pack("gateway")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function gateway() view returns(address)
func (privateMessage *PrivateMessage) TryPackGateway() ([]byte, error) {
	return privateMessage.abi.Pack("gateway")
}

// UnpackGateway is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x116191b6.
//
// Solidity: function gateway() view returns(address)
func (privateMessage *PrivateMessage) UnpackGateway(data []byte) (common.Address, error) {
	out, err := privateMessage.abi.Unpack("gateway", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackName is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x06fdde03.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function name() view returns(string)
func (privateMessage *PrivateMessage) PackName() []byte {
	enc, err := privateMessage.abi.Pack("name")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackName is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x06fdde03.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function name() view returns(string)
func (privateMessage *PrivateMessage) TryPackName() ([]byte, error) {
	return privateMessage.abi.Pack("name")
}

// UnpackName is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x06fdde03.
//
// Solidity: function name() view returns(string)
func (privateMessage *PrivateMessage) UnpackName(data []byte) (string, error) {
	out, err := privateMessage.abi.Unpack("name", data)
	if err != nil {
		return *new(string), err
	}
	out0 := *abi.ConvertType(out[0], new(string)).(*string)
	return out0, nil
}

// PackSend is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x32c32c6e.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function send(address reader, bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (privateMessage *PrivateMessage) PackSend(reader common.Address, salt [32]byte, keyId [32]byte, ciphertext []byte) []byte {
	enc, err := privateMessage.abi.Pack("send", reader, salt, keyId, ciphertext)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSend is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x32c32c6e.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function send(address reader, bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (privateMessage *PrivateMessage) TryPackSend(reader common.Address, salt [32]byte, keyId [32]byte, ciphertext []byte) ([]byte, error) {
	return privateMessage.abi.Pack("send", reader, salt, keyId, ciphertext)
}

// UnpackSend is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x32c32c6e.
//
// Solidity: function send(address reader, bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (privateMessage *PrivateMessage) UnpackSend(data []byte) ([32]byte, error) {
	out, err := privateMessage.abi.Unpack("send", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackTakeBack is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa049ef64.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function takeBack(address reader, bytes32 salt) returns()
func (privateMessage *PrivateMessage) PackTakeBack(reader common.Address, salt [32]byte) []byte {
	enc, err := privateMessage.abi.Pack("takeBack", reader, salt)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackTakeBack is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa049ef64.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function takeBack(address reader, bytes32 salt) returns()
func (privateMessage *PrivateMessage) TryPackTakeBack(reader common.Address, salt [32]byte) ([]byte, error) {
	return privateMessage.abi.Pack("takeBack", reader, salt)
}

// PrivateMessageMessageSent represents a MessageSent event raised by the PrivateMessage contract.
type PrivateMessageMessageSent struct {
	Handle [32]byte
	Author common.Address
	Reader common.Address
	Raw    *types.Log // Blockchain specific contextual infos
}

const PrivateMessageMessageSentEventName = "MessageSent"

// ContractEventName returns the user-defined event name.
func (PrivateMessageMessageSent) ContractEventName() string {
	return PrivateMessageMessageSentEventName
}

// UnpackMessageSentEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event MessageSent(bytes32 indexed handle, address indexed author, address indexed reader)
func (privateMessage *PrivateMessage) UnpackMessageSentEvent(log *types.Log) (*PrivateMessageMessageSent, error) {
	event := "MessageSent"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != privateMessage.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(PrivateMessageMessageSent)
	if len(log.Data) > 0 {
		if err := privateMessage.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range privateMessage.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (privateMessage *PrivateMessage) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], privateMessage.abi.Errors["GatewayClientOnlyGateway"].ID.Bytes()[:4]) {
		return privateMessage.UnpackGatewayClientOnlyGatewayError(raw[4:])
	}
	if bytes.Equal(raw[:4], privateMessage.abi.Errors["GatewayDeploymentTooOld"].ID.Bytes()[:4]) {
		return privateMessage.UnpackGatewayDeploymentTooOldError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// PrivateMessageGatewayClientOnlyGateway represents a GatewayClientOnlyGateway error raised by the PrivateMessage contract.
type PrivateMessageGatewayClientOnlyGateway struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func PrivateMessageGatewayClientOnlyGatewayErrorID() common.Hash {
	return common.HexToHash("0x99fab4c8c3ba2e7b1a5306a849e46ac598c97e849b737f93ee7e1cd4a7acc590")
}

// UnpackGatewayClientOnlyGatewayError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func (privateMessage *PrivateMessage) UnpackGatewayClientOnlyGatewayError(raw []byte) (*PrivateMessageGatewayClientOnlyGateway, error) {
	out := new(PrivateMessageGatewayClientOnlyGateway)
	if err := privateMessage.abi.UnpackIntoInterface(out, "GatewayClientOnlyGateway", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// PrivateMessageGatewayDeploymentTooOld represents a GatewayDeploymentTooOld error raised by the PrivateMessage contract.
type PrivateMessageGatewayDeploymentTooOld struct {
	Reason string
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func PrivateMessageGatewayDeploymentTooOldErrorID() common.Hash {
	return common.HexToHash("0x8f4f3e66ddb6fde2547e270dd4cdbb0f872fc78190ba04d920e47e2d01226ea7")
}

// UnpackGatewayDeploymentTooOldError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func (privateMessage *PrivateMessage) UnpackGatewayDeploymentTooOldError(raw []byte) (*PrivateMessageGatewayDeploymentTooOld, error) {
	out := new(PrivateMessageGatewayDeploymentTooOld)
	if err := privateMessage.abi.UnpackIntoInterface(out, "GatewayDeploymentTooOld", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// RaffleMetaData contains all meta data concerning the Raffle contract.
var RaffleMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"gateway_\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"keyId_\",\"type\":\"bytes32\"},{\"internalType\":\"uint256\",\"name\":\"ticketPrice_\",\"type\":\"uint256\"},{\"internalType\":\"uint64\",\"name\":\"closesAt_\",\"type\":\"uint64\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayClientOnlyGateway\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"string\",\"name\":\"reason\",\"type\":\"string\"}],\"name\":\"GatewayDeploymentTooOld\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"RaffleClosed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"RaffleNothingOwed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"RaffleNothingToDraw\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"RafflePriceWrong\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"RaffleTransferFailed\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"winner\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"ticket\",\"type\":\"uint256\"}],\"name\":\"Won\",\"type\":\"event\"},{\"inputs\":[],\"name\":\"PATIENCE\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"buy\",\"outputs\":[],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"closesAt\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"draw\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"},{\"internalType\":\"bytes32[]\",\"name\":\"\",\"type\":\"bytes32[]\"},{\"internalType\":\"enumStatus[]\",\"name\":\"statuses\",\"type\":\"uint8[]\"},{\"internalType\":\"bytes[]\",\"name\":\"plaintexts\",\"type\":\"bytes[]\"}],\"name\":\"drawn\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"gateway\",\"outputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"isVoid\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"keyId\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"number\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"buyer\",\"type\":\"address\"}],\"name\":\"paidBy\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"ticketPrice\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"name\":\"tickets\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"winner\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"withdraw\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "Raffle",
	Bin: "0x61010080604052346101b257608081611342803803809161002082856101be565b8339810103126101b25780516001600160a01b03811691908281036101b25760208201516040830151606090930151909390916001600160401b03831683036101b25760805260405163054fd4d560e41b815290602090829060049082905afa908161018b575b50610110576040516347a79f3360e11b815260206004820152604f60248201527f74686973206761746577617920776173206465706c6f796564206265666f726560448201527f2072616e646f6d206e756d6265727320616e642072756c65733a20757365206160648201526e081b995dc819195c1b1bde5b595b9d608a1b608482015260a490fd5b60e05260c05260a05260405161114c90816101f682396080518181816107400152818161085d01528181610b220152610e17015260a0518181816101a30152610c65015260c0518181816102230152818161054401526106d3015260e0518181816101fa015281816106380152818161079801526110ad0152f35b6020813d6020116101b6575b816101a4602093836101be565b810103126101b25751610087565b5f80fd5b3d9150610197565b601f909101601f19168101906001600160401b038211908210176101e157604052565b634e487b7160e01b5f52604160045260245ffdfe60806040526004361015610011575f80fd5b5f3560e01c806305ec5c0614610d6e5780630eecae2114610764578063116191b6146106f65780631209b1f61461069e5780633289c0bc1461065c57806339a3a99a146105fa5780633ccfd60b1461043757806350b44712146103cc578063594c746f146103915780638381f58a14610356578063a6f2ae3a146101c6578063af7c2a361461016e578063dfbf53ae1461011d5763fa6bd3e6146100b3575f80fd5b346101195760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101195760043573ffffffffffffffffffffffffffffffffffffffff8116809103610119575f526001602052602060405f2054604051908152f35b5f80fd5b34610119575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261011957602073ffffffffffffffffffffffffffffffffffffffff60035416604051908152f35b34610119575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101195760206040517f00000000000000000000000000000000000000000000000000000000000000008152f35b5f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101195767ffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001642101561032e577f00000000000000000000000000000000000000000000000000000000000000003403610306575f54680100000000000000008110156102d95780600161026a92015f55610ea5565b81549060031b9073ffffffffffffffffffffffffffffffffffffffff33831b921b1916179055335f52600160205260405f208054903482018092116102ac5755005b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b7ffd9c6271000000000000000000000000000000000000000000000000000000005f5260045ffd5b7faad504bb000000000000000000000000000000000000000000000000000000005f5260045ffd5b34610119575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610119576020600254604051908152f35b34610119575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101195760206040516224ea008152f35b346101195760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610119576004355f548110156101195773ffffffffffffffffffffffffffffffffffffffff610427602092610ea5565b90549060031b1c16604051908152f35b34610119575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261011957335f52600160205260405f2054801580156105c8575b6105a05773ffffffffffffffffffffffffffffffffffffffff60035416331461053f575b5f808080933382526001602052816040812055335af13d1561053a573d67ffffffffffffffff81116102d9576040519061050160207fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f840116018361103e565b81525f60203d92013e5b1561051257005b7f0b78036f000000000000000000000000000000000000000000000000000000005f5260045ffd5b61050b565b505f547f000000000000000000000000000000000000000000000000000000000000000090818102918183041490151761049f577f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b7f42ac2531000000000000000000000000000000000000000000000000000000005f5260045ffd5b5073ffffffffffffffffffffffffffffffffffffffff60035416331415801561047b57506105f461107f565b1561047b565b34610119575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261011957602060405167ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610119575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261011957602061069461107f565b6040519015158152f35b34610119575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101195760206040517f00000000000000000000000000000000000000000000000000000000000000008152f35b34610119575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261011957602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b5f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101195767ffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001642108015610d65575b8015610d44575b8015610d36575b610d0e5760025415610b0b575b60408051906107eb818361103e565b60018252602082017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08201368237600254835115610ade578152610e105f6060845161083681611022565b8281528260208201528286820152015273ffffffffffffffffffffffffffffffffffffffff7f000000000000000000000000000000000000000000000000000000000000000016908351907f4d8b3165000000000000000000000000000000000000000000000000000000008252602082600481865afa8015610ad4575f90610a87575b67ffffffffffffffff80935081168210610a7f575b501667ffffffffffffffff4216019067ffffffffffffffff82116102ac578351916108f983611022565b6001835260208301906201fbd0825267ffffffffffffffff8685019116815260608401933385528651977f41ba06cc00000000000000000000000000000000000000000000000000000000895260c489019060c060048b01525180915260e4890196905f5b818110610a69575050507f05ec5c0600000000000000000000000000000000000000000000000000000000602489015251946003861015610a3c5773ffffffffffffffffffffffffffffffffffffffff889567ffffffffffffffff87959463ffffffff879660209b60448901525116606487015251166084850152511660a4830152039134905af1908115610a33575f916109fe575b6020925051908152f35b90506020823d602011610a2b575b81610a196020938361103e565b810103126101195760209151906109f4565b3d9150610a0c565b513d5f823e3d90fd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602160045260245ffd5b825189526020988901989092019160010161095e565b9050866108cf565b50906020813d602011610acc575b81610aa26020938361103e565b8101031261011957519067ffffffffffffffff821682036101195767ffffffffffffffff916108ba565b3d9150610a95565b85513d5f823e3d90fd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603260045260245ffd5b73ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000166040517f54fd4d50000000000000000000000000000000000000000000000000000000008152602081600481855afa9081610cdf575b50610c275760a46040517f8f4f3e6600000000000000000000000000000000000000000000000000000000815260206004820152604f60248201527f74686973206761746577617920776173206465706c6f796564206265666f726560448201527f2072616e646f6d206e756d6265727320616e642072756c65733a20757365206160648201527f206e6577206465706c6f796d656e7400000000000000000000000000000000006084820152fd5b60205f916064604051809481937f6bd59ae90000000000000000000000000000000000000000000000000000000083523060048401528160248401527f000000000000000000000000000000000000000000000000000000000000000060448401525af1908115610cd4575f91610ca2575b506002556107dc565b90506020813d602011610ccc575b81610cbd6020938361103e565b81010312610119575181610c99565b3d9150610cb0565b6040513d5f823e3d90fd5b6020813d602011610d06575b81610cf86020938361103e565b810103126101195751610b78565b3d9150610ceb565b7f91e447cb000000000000000000000000000000000000000000000000000000005f5260045ffd5b50610d3f61107f565b6107cf565b5073ffffffffffffffffffffffffffffffffffffffff6003541615156107c8565b505f54156107c1565b346101195760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101195760243567ffffffffffffffff811161011957610dbd903690600401610e74565b505060443567ffffffffffffffff811161011957610ddf903690600401610e74565b60643567ffffffffffffffff811161011957610dff903690600401610e74565b9173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000163303610e4857610e4693610ebb565b005b7f99fab4c8000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b9181601f840112156101195782359167ffffffffffffffff8311610119576020808501948460051b01011161011957565b5f54811015610ade575f805260205f2001905f90565b9015610ade57359160048310156101195715610ade578035907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe181360301821215610119570180359067ffffffffffffffff821161011957602001813603811361011957610f28926110e0565b90158015611001575b8015610ff3575b610ff0575f54908115610fc357067f8b01f9dd0400d6a1e84369a5fb8f6033934856ffa8ebadd707dca302ab551695602073ffffffffffffffffffffffffffffffffffffffff610f8784610ea5565b90549060031b1c1692837fffffffffffffffffffffffff00000000000000000000000000000000000000006003541617600355604051908152a2565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601260045260245ffd5b50565b50610ffc61107f565b610f38565b5073ffffffffffffffffffffffffffffffffffffffff600354161515610f31565b6080810190811067ffffffffffffffff8211176102d957604052565b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff8211176102d957604052565b73ffffffffffffffffffffffffffffffffffffffff6003541615806110a15790565b5067ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000166224ea0081018091116102ac5742101590565b6004811015610a3c57600114801590611141575b61113957359060208110611109575b50600191565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff9060200360031b1b165f611103565b50505f905f90565b5060208214156110f456",
}

// Raffle is an auto generated Go binding around an Ethereum contract.
type Raffle struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *Raffle) GetABI() abi.ABI {
	return c.abi
}

// NewRaffle creates a new instance of Raffle.
func NewRaffle() *Raffle {
	parsed, err := RaffleMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &Raffle{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *Raffle) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address gateway_, bytes32 keyId_, uint256 ticketPrice_, uint64 closesAt_) returns()
func (raffle *Raffle) PackConstructor(gateway_ common.Address, keyId_ [32]byte, ticketPrice_ *big.Int, closesAt_ uint64) []byte {
	enc, err := raffle.abi.Pack("", gateway_, keyId_, ticketPrice_, closesAt_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackPATIENCE is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x594c746f.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function PATIENCE() view returns(uint64)
func (raffle *Raffle) PackPATIENCE() []byte {
	enc, err := raffle.abi.Pack("PATIENCE")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPATIENCE is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x594c746f.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function PATIENCE() view returns(uint64)
func (raffle *Raffle) TryPackPATIENCE() ([]byte, error) {
	return raffle.abi.Pack("PATIENCE")
}

// UnpackPATIENCE is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x594c746f.
//
// Solidity: function PATIENCE() view returns(uint64)
func (raffle *Raffle) UnpackPATIENCE(data []byte) (uint64, error) {
	out, err := raffle.abi.Unpack("PATIENCE", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackBuy is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa6f2ae3a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function buy() payable returns()
func (raffle *Raffle) PackBuy() []byte {
	enc, err := raffle.abi.Pack("buy")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBuy is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa6f2ae3a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function buy() payable returns()
func (raffle *Raffle) TryPackBuy() ([]byte, error) {
	return raffle.abi.Pack("buy")
}

// PackClosesAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x39a3a99a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function closesAt() view returns(uint64)
func (raffle *Raffle) PackClosesAt() []byte {
	enc, err := raffle.abi.Pack("closesAt")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackClosesAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x39a3a99a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function closesAt() view returns(uint64)
func (raffle *Raffle) TryPackClosesAt() ([]byte, error) {
	return raffle.abi.Pack("closesAt")
}

// UnpackClosesAt is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x39a3a99a.
//
// Solidity: function closesAt() view returns(uint64)
func (raffle *Raffle) UnpackClosesAt(data []byte) (uint64, error) {
	out, err := raffle.abi.Unpack("closesAt", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackDraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0eecae21.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function draw() payable returns(uint256 requestId)
func (raffle *Raffle) PackDraw() []byte {
	enc, err := raffle.abi.Pack("draw")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0eecae21.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function draw() payable returns(uint256 requestId)
func (raffle *Raffle) TryPackDraw() ([]byte, error) {
	return raffle.abi.Pack("draw")
}

// UnpackDraw is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x0eecae21.
//
// Solidity: function draw() payable returns(uint256 requestId)
func (raffle *Raffle) UnpackDraw(data []byte) (*big.Int, error) {
	out, err := raffle.abi.Unpack("draw", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackDrawn is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x05ec5c06.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function drawn(uint256 , bytes32[] , uint8[] statuses, bytes[] plaintexts) returns()
func (raffle *Raffle) PackDrawn(arg0 *big.Int, arg1 [][32]byte, statuses []uint8, plaintexts [][]byte) []byte {
	enc, err := raffle.abi.Pack("drawn", arg0, arg1, statuses, plaintexts)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDrawn is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x05ec5c06.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function drawn(uint256 , bytes32[] , uint8[] statuses, bytes[] plaintexts) returns()
func (raffle *Raffle) TryPackDrawn(arg0 *big.Int, arg1 [][32]byte, statuses []uint8, plaintexts [][]byte) ([]byte, error) {
	return raffle.abi.Pack("drawn", arg0, arg1, statuses, plaintexts)
}

// PackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function gateway() view returns(address)
func (raffle *Raffle) PackGateway() []byte {
	enc, err := raffle.abi.Pack("gateway")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function gateway() view returns(address)
func (raffle *Raffle) TryPackGateway() ([]byte, error) {
	return raffle.abi.Pack("gateway")
}

// UnpackGateway is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x116191b6.
//
// Solidity: function gateway() view returns(address)
func (raffle *Raffle) UnpackGateway(data []byte) (common.Address, error) {
	out, err := raffle.abi.Unpack("gateway", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackIsVoid is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3289c0bc.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function isVoid() view returns(bool)
func (raffle *Raffle) PackIsVoid() []byte {
	enc, err := raffle.abi.Pack("isVoid")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackIsVoid is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3289c0bc.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function isVoid() view returns(bool)
func (raffle *Raffle) TryPackIsVoid() ([]byte, error) {
	return raffle.abi.Pack("isVoid")
}

// UnpackIsVoid is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x3289c0bc.
//
// Solidity: function isVoid() view returns(bool)
func (raffle *Raffle) UnpackIsVoid(data []byte) (bool, error) {
	out, err := raffle.abi.Unpack("isVoid", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackKeyId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xaf7c2a36.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyId() view returns(bytes32)
func (raffle *Raffle) PackKeyId() []byte {
	enc, err := raffle.abi.Pack("keyId")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xaf7c2a36.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyId() view returns(bytes32)
func (raffle *Raffle) TryPackKeyId() ([]byte, error) {
	return raffle.abi.Pack("keyId")
}

// UnpackKeyId is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xaf7c2a36.
//
// Solidity: function keyId() view returns(bytes32)
func (raffle *Raffle) UnpackKeyId(data []byte) ([32]byte, error) {
	out, err := raffle.abi.Unpack("keyId", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackNumber is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8381f58a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function number() view returns(bytes32)
func (raffle *Raffle) PackNumber() []byte {
	enc, err := raffle.abi.Pack("number")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackNumber is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8381f58a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function number() view returns(bytes32)
func (raffle *Raffle) TryPackNumber() ([]byte, error) {
	return raffle.abi.Pack("number")
}

// UnpackNumber is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x8381f58a.
//
// Solidity: function number() view returns(bytes32)
func (raffle *Raffle) UnpackNumber(data []byte) ([32]byte, error) {
	out, err := raffle.abi.Unpack("number", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackPaidBy is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xfa6bd3e6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function paidBy(address buyer) view returns(uint256)
func (raffle *Raffle) PackPaidBy(buyer common.Address) []byte {
	enc, err := raffle.abi.Pack("paidBy", buyer)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPaidBy is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xfa6bd3e6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function paidBy(address buyer) view returns(uint256)
func (raffle *Raffle) TryPackPaidBy(buyer common.Address) ([]byte, error) {
	return raffle.abi.Pack("paidBy", buyer)
}

// UnpackPaidBy is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xfa6bd3e6.
//
// Solidity: function paidBy(address buyer) view returns(uint256)
func (raffle *Raffle) UnpackPaidBy(data []byte) (*big.Int, error) {
	out, err := raffle.abi.Unpack("paidBy", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackTicketPrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1209b1f6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function ticketPrice() view returns(uint256)
func (raffle *Raffle) PackTicketPrice() []byte {
	enc, err := raffle.abi.Pack("ticketPrice")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackTicketPrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1209b1f6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function ticketPrice() view returns(uint256)
func (raffle *Raffle) TryPackTicketPrice() ([]byte, error) {
	return raffle.abi.Pack("ticketPrice")
}

// UnpackTicketPrice is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x1209b1f6.
//
// Solidity: function ticketPrice() view returns(uint256)
func (raffle *Raffle) UnpackTicketPrice(data []byte) (*big.Int, error) {
	out, err := raffle.abi.Unpack("ticketPrice", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackTickets is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x50b44712.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function tickets(uint256 ) view returns(address)
func (raffle *Raffle) PackTickets(arg0 *big.Int) []byte {
	enc, err := raffle.abi.Pack("tickets", arg0)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackTickets is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x50b44712.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function tickets(uint256 ) view returns(address)
func (raffle *Raffle) TryPackTickets(arg0 *big.Int) ([]byte, error) {
	return raffle.abi.Pack("tickets", arg0)
}

// UnpackTickets is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x50b44712.
//
// Solidity: function tickets(uint256 ) view returns(address)
func (raffle *Raffle) UnpackTickets(data []byte) (common.Address, error) {
	out, err := raffle.abi.Unpack("tickets", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackWinner is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdfbf53ae.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function winner() view returns(address)
func (raffle *Raffle) PackWinner() []byte {
	enc, err := raffle.abi.Pack("winner")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWinner is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdfbf53ae.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function winner() view returns(address)
func (raffle *Raffle) TryPackWinner() ([]byte, error) {
	return raffle.abi.Pack("winner")
}

// UnpackWinner is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdfbf53ae.
//
// Solidity: function winner() view returns(address)
func (raffle *Raffle) UnpackWinner(data []byte) (common.Address, error) {
	out, err := raffle.abi.Unpack("winner", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3ccfd60b.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function withdraw() returns()
func (raffle *Raffle) PackWithdraw() []byte {
	enc, err := raffle.abi.Pack("withdraw")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3ccfd60b.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function withdraw() returns()
func (raffle *Raffle) TryPackWithdraw() ([]byte, error) {
	return raffle.abi.Pack("withdraw")
}

// RaffleWon represents a Won event raised by the Raffle contract.
type RaffleWon struct {
	Winner common.Address
	Ticket *big.Int
	Raw    *types.Log // Blockchain specific contextual infos
}

const RaffleWonEventName = "Won"

// ContractEventName returns the user-defined event name.
func (RaffleWon) ContractEventName() string {
	return RaffleWonEventName
}

// UnpackWonEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Won(address indexed winner, uint256 ticket)
func (raffle *Raffle) UnpackWonEvent(log *types.Log) (*RaffleWon, error) {
	event := "Won"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != raffle.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(RaffleWon)
	if len(log.Data) > 0 {
		if err := raffle.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range raffle.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (raffle *Raffle) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], raffle.abi.Errors["GatewayClientOnlyGateway"].ID.Bytes()[:4]) {
		return raffle.UnpackGatewayClientOnlyGatewayError(raw[4:])
	}
	if bytes.Equal(raw[:4], raffle.abi.Errors["GatewayDeploymentTooOld"].ID.Bytes()[:4]) {
		return raffle.UnpackGatewayDeploymentTooOldError(raw[4:])
	}
	if bytes.Equal(raw[:4], raffle.abi.Errors["RaffleClosed"].ID.Bytes()[:4]) {
		return raffle.UnpackRaffleClosedError(raw[4:])
	}
	if bytes.Equal(raw[:4], raffle.abi.Errors["RaffleNothingOwed"].ID.Bytes()[:4]) {
		return raffle.UnpackRaffleNothingOwedError(raw[4:])
	}
	if bytes.Equal(raw[:4], raffle.abi.Errors["RaffleNothingToDraw"].ID.Bytes()[:4]) {
		return raffle.UnpackRaffleNothingToDrawError(raw[4:])
	}
	if bytes.Equal(raw[:4], raffle.abi.Errors["RafflePriceWrong"].ID.Bytes()[:4]) {
		return raffle.UnpackRafflePriceWrongError(raw[4:])
	}
	if bytes.Equal(raw[:4], raffle.abi.Errors["RaffleTransferFailed"].ID.Bytes()[:4]) {
		return raffle.UnpackRaffleTransferFailedError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// RaffleGatewayClientOnlyGateway represents a GatewayClientOnlyGateway error raised by the Raffle contract.
type RaffleGatewayClientOnlyGateway struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func RaffleGatewayClientOnlyGatewayErrorID() common.Hash {
	return common.HexToHash("0x99fab4c8c3ba2e7b1a5306a849e46ac598c97e849b737f93ee7e1cd4a7acc590")
}

// UnpackGatewayClientOnlyGatewayError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func (raffle *Raffle) UnpackGatewayClientOnlyGatewayError(raw []byte) (*RaffleGatewayClientOnlyGateway, error) {
	out := new(RaffleGatewayClientOnlyGateway)
	if err := raffle.abi.UnpackIntoInterface(out, "GatewayClientOnlyGateway", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// RaffleGatewayDeploymentTooOld represents a GatewayDeploymentTooOld error raised by the Raffle contract.
type RaffleGatewayDeploymentTooOld struct {
	Reason string
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func RaffleGatewayDeploymentTooOldErrorID() common.Hash {
	return common.HexToHash("0x8f4f3e66ddb6fde2547e270dd4cdbb0f872fc78190ba04d920e47e2d01226ea7")
}

// UnpackGatewayDeploymentTooOldError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func (raffle *Raffle) UnpackGatewayDeploymentTooOldError(raw []byte) (*RaffleGatewayDeploymentTooOld, error) {
	out := new(RaffleGatewayDeploymentTooOld)
	if err := raffle.abi.UnpackIntoInterface(out, "GatewayDeploymentTooOld", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// RaffleRaffleClosed represents a RaffleClosed error raised by the Raffle contract.
type RaffleRaffleClosed struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error RaffleClosed()
func RaffleRaffleClosedErrorID() common.Hash {
	return common.HexToHash("0xaad504bbd8611c3ca7bee4650e210399b65e840cfca9cb41f663aa89f271f9c3")
}

// UnpackRaffleClosedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error RaffleClosed()
func (raffle *Raffle) UnpackRaffleClosedError(raw []byte) (*RaffleRaffleClosed, error) {
	out := new(RaffleRaffleClosed)
	if err := raffle.abi.UnpackIntoInterface(out, "RaffleClosed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// RaffleRaffleNothingOwed represents a RaffleNothingOwed error raised by the Raffle contract.
type RaffleRaffleNothingOwed struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error RaffleNothingOwed()
func RaffleRaffleNothingOwedErrorID() common.Hash {
	return common.HexToHash("0x42ac253167cd1b438730faa4e4213cd317ec51bfc432439f13ea23a9beb9ed46")
}

// UnpackRaffleNothingOwedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error RaffleNothingOwed()
func (raffle *Raffle) UnpackRaffleNothingOwedError(raw []byte) (*RaffleRaffleNothingOwed, error) {
	out := new(RaffleRaffleNothingOwed)
	if err := raffle.abi.UnpackIntoInterface(out, "RaffleNothingOwed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// RaffleRaffleNothingToDraw represents a RaffleNothingToDraw error raised by the Raffle contract.
type RaffleRaffleNothingToDraw struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error RaffleNothingToDraw()
func RaffleRaffleNothingToDrawErrorID() common.Hash {
	return common.HexToHash("0x91e447cb76fd00e938ce3c08e94b74f68d41af15165f7c1275dc4e33e6e47c1c")
}

// UnpackRaffleNothingToDrawError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error RaffleNothingToDraw()
func (raffle *Raffle) UnpackRaffleNothingToDrawError(raw []byte) (*RaffleRaffleNothingToDraw, error) {
	out := new(RaffleRaffleNothingToDraw)
	if err := raffle.abi.UnpackIntoInterface(out, "RaffleNothingToDraw", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// RaffleRafflePriceWrong represents a RafflePriceWrong error raised by the Raffle contract.
type RaffleRafflePriceWrong struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error RafflePriceWrong()
func RaffleRafflePriceWrongErrorID() common.Hash {
	return common.HexToHash("0xfd9c6271c5e315b5e4145243184f6cdf3d1516e76c2bc95bfe17d2cdbed5fe39")
}

// UnpackRafflePriceWrongError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error RafflePriceWrong()
func (raffle *Raffle) UnpackRafflePriceWrongError(raw []byte) (*RaffleRafflePriceWrong, error) {
	out := new(RaffleRafflePriceWrong)
	if err := raffle.abi.UnpackIntoInterface(out, "RafflePriceWrong", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// RaffleRaffleTransferFailed represents a RaffleTransferFailed error raised by the Raffle contract.
type RaffleRaffleTransferFailed struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error RaffleTransferFailed()
func RaffleRaffleTransferFailedErrorID() common.Hash {
	return common.HexToHash("0x0b78036fc122499dcc27f0f5cdf98930e71a70a2e5e9560e828c98163854a231")
}

// UnpackRaffleTransferFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error RaffleTransferFailed()
func (raffle *Raffle) UnpackRaffleTransferFailedError(raw []byte) (*RaffleRaffleTransferFailed, error) {
	out := new(RaffleRaffleTransferFailed)
	if err := raffle.abi.UnpackIntoInterface(out, "RaffleTransferFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionMetaData contains all meta data concerning the SealedBidAuction contract.
var SealedBidAuctionMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"gateway_\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"seller_\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"keyId_\",\"type\":\"bytes32\"},{\"internalType\":\"uint64\",\"name\":\"closesAt_\",\"type\":\"uint64\"},{\"internalType\":\"uint96\",\"name\":\"reservePrice_\",\"type\":\"uint96\"},{\"internalType\":\"uint96\",\"name\":\"minimumDeposit_\",\"type\":\"uint96\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[],\"name\":\"AlreadyDecided\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"AuctionAbandoned\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"AuctionClosed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"AuctionStillOpen\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"BidInPlay\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"BidSizeWrong\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"deposit\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"minimum\",\"type\":\"uint256\"}],\"name\":\"DepositTooSmall\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayClientOnlyGateway\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"string\",\"name\":\"reason\",\"type\":\"string\"}],\"name\":\"GatewayDeploymentTooOld\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"NotDecided\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"NothingDue\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"reservePrice\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"minimumDeposit\",\"type\":\"uint256\"}],\"name\":\"PricesInvalid\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"RevealPending\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint8\",\"name\":\"bits\",\"type\":\"uint8\"},{\"internalType\":\"uint256\",\"name\":\"value\",\"type\":\"uint256\"}],\"name\":\"SafeCastOverflowedUintDowncast\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"TransferFailed\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"winner\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"price\",\"type\":\"uint256\"}],\"name\":\"AuctionDecided\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"winner\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"price\",\"type\":\"uint256\"}],\"name\":\"AuctionSettled\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"bid\",\"type\":\"uint256\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"bidder\",\"type\":\"address\"},{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"deposit\",\"type\":\"uint256\"}],\"name\":\"BidPlaced\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"bid\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"enumStatus\",\"name\":\"status\",\"type\":\"uint8\"}],\"name\":\"BidVoid\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"bids\",\"type\":\"uint256\"}],\"name\":\"RevealRequested\",\"type\":\"event\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"ciphertext\",\"type\":\"bytes\"}],\"name\":\"bid\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"number\",\"type\":\"uint256\"}],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"bidCount\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"name\":\"bids\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"bidder\",\"type\":\"address\"},{\"internalType\":\"uint96\",\"name\":\"deposit\",\"type\":\"uint96\"},{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"},{\"internalType\":\"bytes32[]\",\"name\":\"\",\"type\":\"bytes32[]\"},{\"internalType\":\"enumStatus[]\",\"name\":\"statuses\",\"type\":\"uint8[]\"},{\"internalType\":\"bytes[]\",\"name\":\"plaintexts\",\"type\":\"bytes[]\"}],\"name\":\"bidsOpened\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"closesAt\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"gateway\",\"outputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"isDecided\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"keyId\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"minimumDeposit\",\"outputs\":[{\"internalType\":\"uint96\",\"name\":\"\",\"type\":\"uint96\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"price\",\"outputs\":[{\"internalType\":\"uint96\",\"name\":\"\",\"type\":\"uint96\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"requestId\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"reservePrice\",\"outputs\":[{\"internalType\":\"uint96\",\"name\":\"\",\"type\":\"uint96\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"reveal\",\"outputs\":[],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"seller\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"settle\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"settled\",\"outputs\":[{\"internalType\":\"bool\",\"name\":\"\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"winner\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"number\",\"type\":\"uint256\"}],\"name\":\"withdraw\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "SealedBidAuction",
	Bin: "0x6101403461019857601f61207038819003918201601f19168301916001600160401b0383118484101761019c5780849260c0946040528339810103126101985780516001600160a01b03811681036101985760208201516001600160a01b038116810361019857604083015160608401516001600160401b03811681036101985761009860a0610091608088016101b0565b96016101b0565b6080949094526001600160601b03851680158015610186575b610162575060e05260c05260a0526101205261010052604051611eab90816101c58239608051818181610541015281816108c801528181610b68015281816111050152611722015260a05181818161167b0152611790015260c05181818161021001526110a9015260e05181818161026701528181610f4701528181610fde015281816118ef0152611a8301526101005181818161017d0152610dd6015261012051818181610e6b01526110140152f35b633d8a32a360e01b5f9081526004919091526001600160601b038516602452604490fd5b506001600160601b03851681116100b1565b5f80fd5b634e487b7160e01b5f52604160045260245ffd5b51906001600160601b03821682036101985756fe6080806040526004361015610012575f80fd5b5f3560e01c9081626d6cae146117b45750806308551a5314611746578063116191b6146116d857806311da60b4146115925780632e1a7d4d1461143a57806338263e8214610f6b57806339a3a99a14610f095780634423c5f114610e8f578063636bfbab14610e295780637aaefa3814610abe5780638e59974314610a7c5780638f77583914610a39578063a035b1fe146109f0578063a475b5dd14610233578063af7c2a36146101db578063b40a5627146101a1578063db2e1eed1461013b5763dfbf53ae146100e1575f80fd5b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610137576020610119611964565b73ffffffffffffffffffffffffffffffffffffffff60405191168152f35b5f80fd5b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101375760206040516bffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101375760205f54604051908152f35b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101375760206040517f00000000000000000000000000000000000000000000000000000000000000008152f35b5f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101375767ffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001642106109c857610295611a74565b6109a0576003548061087f57506102aa6118e4565b610857576002545f60025580610811575b505b60106002541080610803575b1561043a5760015480156104285760015f527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf654907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff810161039d575061032e611c89565b600254680100000000000000008110156103705780600161035292016002556118b2565b63ffffffff80839493549260031b9316831b921b19161790556102bd565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b60015f8181527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf58301547fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf6819055610423939091907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff9061041c611c89565b0183611d18565b61032e565b634e487b715f5260316020526024601cfd5b60025461045f6104498261194c565b916104576040519384611871565b80835261194c565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe06020830191013682375f5b82518110156105015760016104b463ffffffff6104a7846118b2565b90549060031b1c166117ec565b5001549083518110156104d45760019160208260051b860101520161048b565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603260045260245ffd5b50620493e090610e105f606060405161051981611855565b828152826020820152826040820152015273ffffffffffffffffffffffffffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001690604051907f4d8b3165000000000000000000000000000000000000000000000000000000008252602082600481865afa801561073f575f906107c2575b67ffffffffffffffff809350811682106107ba575b501667ffffffffffffffff4216019067ffffffffffffffff821161078d57604051936105df85611855565b600285526020850190815267ffffffffffffffff60408601931683526060850192338452604051957f41ba06cc00000000000000000000000000000000000000000000000000000000875260c4870160c06004890152885180915260e4880196905f5b818110610777575050507f7aaefa380000000000000000000000000000000000000000000000000000000060248801525194600386101561074a5773ffffffffffffffffffffffffffffffffffffffff879567ffffffffffffffff87959463ffffffff879660209b60448901525116606487015251166084850152511660a4830152039134905af190811561073f575f9161070d575b506003557f636f7c8c708e048e354abf12cce3c8388becccbc306c3aca98b59406c7e0a9d360206003549251604051908152a2005b90506020813d602011610737575b8161072860209383611871565b810103126101375751826106d8565b3d915061071b565b6040513d5f823e3d90fd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602160045260245ffd5b8251895260209889019890920191600101610642565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b9050866105b4565b506020823d6020116107fb575b816107dc60209383611871565b81010312610137576107f667ffffffffffffffff92611937565b61059f565b3d91506107cf565b5061080c611b95565b6102c9565b60070160031c60025f525f5b81811061082a57506102bb565b5f7f405787fa12a823e0f2b7631cc41b3ba8828b3321ca811111fa75cd3aa3bb5ace82015560010161081d565b7f8fc60d5d000000000000000000000000000000000000000000000000000000005f5260045ffd5b604051907fad35efd4000000000000000000000000000000000000000000000000000000008252600482015260a08160248173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa90811561073f575f91610931575b50600581101561074a5760041461043a577fb99f6e32000000000000000000000000000000000000000000000000000000005f5260045ffd5b905060a0813d60a011610998575b8161094c60a09383611871565b81010312610137578051906005821015610137576020810151600481101561013757506040810151906005821015610137576080915061098e60608201611937565b50015150816108f8565b3d915061093f565b7fd2f096fc000000000000000000000000000000000000000000000000000000005f5260045ffd5b7f6c586317000000000000000000000000000000000000000000000000000000005f5260045ffd5b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101375760206bffffffffffffffffffffffff60045416604051908152f35b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261013757602060ff60045460801c166040519015158152f35b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610137576020610ab46118e4565b6040519015158152f35b346101375760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101375760243567ffffffffffffffff811161013757610b0d903690600401611824565b505060443567ffffffffffffffff811161013757610b2f903690600401611824565b9060643567ffffffffffffffff811161013757610b50903690600401611824565b9073ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000163303610dfd57610b96611a74565b6109a0575f600355600454916bffffffffffffffffffffffff83169463ffffffff8460601c16945f927fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe185360301935b838110610c95576bffffffffffffffffffffffff89166fffffffff00000000000000000000000060608a901b167fffffffffffffffffffffffffffffffff000000000000000000000000000000008916178117600455610c446118e4565b15610c93577fb0c74813aa0d8b6004b57c1187b294906044c3399d8002327a737f100d33f532602073ffffffffffffffffffffffffffffffffffffffff610c89611964565b1692604051908152a25b005b63ffffffff610ca3826118b2565b90549060031b1c1690610cb78186866118d4565b35600481101561013757838210156104d4578160051b8801358781121561013757880180359067ffffffffffffffff821161013757602001813603811361013757610d0192611c1d565b90158015610dc6575b8015610db0575b15610d615750610d228186866118d4565b35916004831015610137577f2c531f35bbe9ece37c18f13b5a24d638b7a54d8041610eb312af46a307eb58566020600194604051908152a25b01610be6565b90916bffffffffffffffffffffffff8b168211610d83575b5050600190610d5b565b919950975060010163ffffffff811161078d576bffffffffffffffffffffffff600191981698908a610d79565b50610dba836117ec565b505460a01c8111610d11565b506bffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168110610d0a565b7f99fab4c8000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101375760206040516bffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b346101375760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610137576004355f5481101561013757610ed56060916117ec565b50600181549101546040519173ffffffffffffffffffffffffffffffffffffffff8116835260a01c60208301526040820152f35b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261013757602060405167ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b60407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101375760243567ffffffffffffffff811161013757366023820112156101375780600401359067ffffffffffffffff82116101375736602483830101116101375767ffffffffffffffff7f000000000000000000000000000000000000000000000000000000000000000016421015611412576bffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168034106113e3575060a882036113bb57602460a46020927fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f8660405197889687957f6e62937f000000000000000000000000000000000000000000000000000000008752336004880152600435828801527f000000000000000000000000000000000000000000000000000000000000000060448801526080606488015282608488015201868601375f858286010152011681010301815f73ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165af190811561073f575f91611389575b505f546bffffffffffffffffffffffff3411611358576040516060810181811067ffffffffffffffff8211176103705760405233815260208101906bffffffffffffffffffffffff34168252604081018481526801000000000000000084101561037057600184015f556111a8846117ec565b93909361132c577fffffffffffffffffffffffff000000000000000000000000000000000000000073ffffffffffffffffffffffffffffffffffffffff60019451169182828754161786555160a01b161783555191015561120881611b3d565b916001546801000000000000000081101561037057600181016001556001548110156104d45760015f527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf68101849055805b611297575b60208383604051348152827f6cc92317b00587d2a64ece5b73e3f5ab0b0cb1b8b6383f84e74ccc4e794293a1853393a4604051908152f35b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff810160011c9060015f5284827fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf60154106113265760015f527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf68281018054929091018054909155558061125a565b5061125f565b7f4e487b71000000000000000000000000000000000000000000000000000000005f525f60045260245ffd5b7f6dfcc650000000000000000000000000000000000000000000000000000000005f5260606004523460245260445ffd5b90506020813d6020116113b3575b816113a460209383611871565b81010312610137575181611135565b3d9150611397565b7fb42c3587000000000000000000000000000000000000000000000000000000005f5260045ffd5b7f4a77f2fa000000000000000000000000000000000000000000000000000000005f523460045260245260445ffd5b7f36b6b46d000000000000000000000000000000000000000000000000000000005f5260045ffd5b346101375760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261013757600435611475816117ec565b508054918260a01c90600181019081811161078d576004549163ffffffff8360601c1614906114a26118e4565b1561152c575080611523575b611506575b50905b81156114de5773ffffffffffffffffffffffffffffffffffffffff610c9393168091556119e2565b7f86fdb19c000000000000000000000000000000000000000000000000000000005f5260045ffd5b6bffffffffffffffffffffffff16810390811161078d57836114b3565b508115156114ae565b9150611539939293611a74565b159182611570575b5050156114b6577f2fdccd7b000000000000000000000000000000000000000000000000000000005f5260045ffd5b9091508115611582575b508480611541565b61158c9150611ad0565b8461157a565b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610137576115c86118e4565b156116b05760045460ff8160801c16801561169f575b6114de57807001000000000000000000000000000000007fffffffffffffffffffffffffffffff00ffffffffffffffffffffffffffffffff610c939316176004556bffffffffffffffffffffffff611634611964565b9116907f15bff754355d68fa38fb3ca8459829a807947cbf186c0f47d283d8dbbfcad568602073ffffffffffffffffffffffffffffffffffffffff604051938585521692a27f00000000000000000000000000000000000000000000000000000000000000006119e2565b5063ffffffff8160601c16156115de565b7f17be5b7b000000000000000000000000000000000000000000000000000000005f5260045ffd5b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261013757602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261013757602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610137575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610137576020906003548152f35b5f548110156104d4575f80805260019190911b7f290decd9548b62a8d60345a988386fc84ba6bc95484008f6362f93160ef3e5630191565b9181601f840112156101375782359167ffffffffffffffff8311610137576020808501948460051b01011161013757565b6080810190811067ffffffffffffffff82111761037057604052565b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff82111761037057604052565b906002548210156104d45760025f52601c60205f208360031c019260021b1690565b91908110156104d45760051b0190565b67ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000164210158061192d575b806119205790565b50611929611b95565b1590565b5060035415611918565b519067ffffffffffffffff8216820361013757565b67ffffffffffffffff81116103705760051b60200190565b63ffffffff60045460601c16801515806119d4575b156119cf577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0163ffffffff811161078d576119c973ffffffffffffffffffffffffffffffffffffffff916117ec565b50541690565b505f90565b506119dd6118e4565b611979565b5f80809381935af13d15611a6f573d67ffffffffffffffff81116103705760405190611a3660207fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f8401160183611871565b81525f60203d92013e5b15611a4757565b7f90b8ec18000000000000000000000000000000000000000000000000000000005f5260045ffd5b611a40565b62278d0067ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000160167ffffffffffffffff811161078d5767ffffffffffffffff16421180611ac75790565b506119296118e4565b611ad9816117ec565b505460a01c6bffffffffffffffffffffffff6004541610156119cf57600354611b1957611b14611b07611beb565b90549060031b1c91611b3d565b101590565b600254156104d45760025f52611b14611b3b63ffffffff60205f205416611b3d565b915b611b46816117ec565b505460a01c6bffffffffffffffffffffffff036bffffffffffffffffffffffff811161078d5760a01b7fffffffffffffffffffffffff0000000000000000000000000000000000000000161790565b600154151580611ba25790565b50611bab611beb565b90549060031b1c60a01c6bffffffffffffffffffffffff036bffffffffffffffffffffffff811161078d576bffffffffffffffffffffffff600454161090565b600154156104d45760015f9081527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf691565b600481101561074a57600114801590611c7e575b611c7657359060208110611c46575b50600191565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff9060200360031b1b165f611c40565b50505f905f90565b506020821415611c31565b6001548015611ceb577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff016001548110156104d45760015f8181527fb10e2d527612073b26eecdfd717e6a320cf44b4afac2b0732d9fcbe2b7fa0cf683015555565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603160045260245ffd5b939291907f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff821015611e6c578160011b946001860195600281018381105f14611e03576002600183611d6d865f5260205f2090565b01015492611d7e855f5260205f2090565b01015490611d8d87848a611e73565b8015611df2575b611da4575b505050505050505050565b611de498611db9611dc493611ddf958b611e73565b829015159118021890565b5f838152602090208082018054919096018054909655909455565b611d18565b5f8080808080808080611d99565b50611dfe87838a611e73565b611d94565b508287949710611e17575b50505050505050565b846001611e3492611e2b855f5260205f2090565b01015487611e73565b611e3f575b80611e0e565b5f818152602090208084018054919097018054909755909555611e6194611d18565b5f8080808080611e39565b5050505050565b600114611ea7577f4e487b71000000000000000000000000000000000000000000000000000000005f52605160045260245ffd5b109056",
}

// SealedBidAuction is an auto generated Go binding around an Ethereum contract.
type SealedBidAuction struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *SealedBidAuction) GetABI() abi.ABI {
	return c.abi
}

// NewSealedBidAuction creates a new instance of SealedBidAuction.
func NewSealedBidAuction() *SealedBidAuction {
	parsed, err := SealedBidAuctionMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &SealedBidAuction{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *SealedBidAuction) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address gateway_, address seller_, bytes32 keyId_, uint64 closesAt_, uint96 reservePrice_, uint96 minimumDeposit_) returns()
func (sealedBidAuction *SealedBidAuction) PackConstructor(gateway_ common.Address, seller_ common.Address, keyId_ [32]byte, closesAt_ uint64, reservePrice_ *big.Int, minimumDeposit_ *big.Int) []byte {
	enc, err := sealedBidAuction.abi.Pack("", gateway_, seller_, keyId_, closesAt_, reservePrice_, minimumDeposit_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackBid is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x38263e82.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function bid(bytes32 salt, bytes ciphertext) payable returns(uint256 number)
func (sealedBidAuction *SealedBidAuction) PackBid(salt [32]byte, ciphertext []byte) []byte {
	enc, err := sealedBidAuction.abi.Pack("bid", salt, ciphertext)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBid is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x38263e82.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function bid(bytes32 salt, bytes ciphertext) payable returns(uint256 number)
func (sealedBidAuction *SealedBidAuction) TryPackBid(salt [32]byte, ciphertext []byte) ([]byte, error) {
	return sealedBidAuction.abi.Pack("bid", salt, ciphertext)
}

// UnpackBid is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x38263e82.
//
// Solidity: function bid(bytes32 salt, bytes ciphertext) payable returns(uint256 number)
func (sealedBidAuction *SealedBidAuction) UnpackBid(data []byte) (*big.Int, error) {
	out, err := sealedBidAuction.abi.Unpack("bid", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackBidCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb40a5627.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function bidCount() view returns(uint256)
func (sealedBidAuction *SealedBidAuction) PackBidCount() []byte {
	enc, err := sealedBidAuction.abi.Pack("bidCount")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBidCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb40a5627.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function bidCount() view returns(uint256)
func (sealedBidAuction *SealedBidAuction) TryPackBidCount() ([]byte, error) {
	return sealedBidAuction.abi.Pack("bidCount")
}

// UnpackBidCount is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xb40a5627.
//
// Solidity: function bidCount() view returns(uint256)
func (sealedBidAuction *SealedBidAuction) UnpackBidCount(data []byte) (*big.Int, error) {
	out, err := sealedBidAuction.abi.Unpack("bidCount", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackBids is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x4423c5f1.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function bids(uint256 ) view returns(address bidder, uint96 deposit, bytes32 handle)
func (sealedBidAuction *SealedBidAuction) PackBids(arg0 *big.Int) []byte {
	enc, err := sealedBidAuction.abi.Pack("bids", arg0)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBids is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x4423c5f1.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function bids(uint256 ) view returns(address bidder, uint96 deposit, bytes32 handle)
func (sealedBidAuction *SealedBidAuction) TryPackBids(arg0 *big.Int) ([]byte, error) {
	return sealedBidAuction.abi.Pack("bids", arg0)
}

// UnpackBids is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x4423c5f1.
//
// Solidity: function bids(uint256 ) view returns(address bidder, uint96 deposit, bytes32 handle)
func (sealedBidAuction *SealedBidAuction) UnpackBids(data []byte) (BidsOutput, error) {
	out, err := sealedBidAuction.abi.Unpack("bids", data)
	outstruct := new(BidsOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.Bidder = *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	outstruct.Deposit = abi.ConvertType(out[1], new(big.Int)).(*big.Int)
	outstruct.Handle = *abi.ConvertType(out[2], new([32]byte)).(*[32]byte)
	return *outstruct, nil
}

// PackBidsOpened is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7aaefa38.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function bidsOpened(uint256 , bytes32[] , uint8[] statuses, bytes[] plaintexts) returns()
func (sealedBidAuction *SealedBidAuction) PackBidsOpened(arg0 *big.Int, arg1 [][32]byte, statuses []uint8, plaintexts [][]byte) []byte {
	enc, err := sealedBidAuction.abi.Pack("bidsOpened", arg0, arg1, statuses, plaintexts)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackBidsOpened is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7aaefa38.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function bidsOpened(uint256 , bytes32[] , uint8[] statuses, bytes[] plaintexts) returns()
func (sealedBidAuction *SealedBidAuction) TryPackBidsOpened(arg0 *big.Int, arg1 [][32]byte, statuses []uint8, plaintexts [][]byte) ([]byte, error) {
	return sealedBidAuction.abi.Pack("bidsOpened", arg0, arg1, statuses, plaintexts)
}

// PackClosesAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x39a3a99a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function closesAt() view returns(uint64)
func (sealedBidAuction *SealedBidAuction) PackClosesAt() []byte {
	enc, err := sealedBidAuction.abi.Pack("closesAt")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackClosesAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x39a3a99a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function closesAt() view returns(uint64)
func (sealedBidAuction *SealedBidAuction) TryPackClosesAt() ([]byte, error) {
	return sealedBidAuction.abi.Pack("closesAt")
}

// UnpackClosesAt is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x39a3a99a.
//
// Solidity: function closesAt() view returns(uint64)
func (sealedBidAuction *SealedBidAuction) UnpackClosesAt(data []byte) (uint64, error) {
	out, err := sealedBidAuction.abi.Unpack("closesAt", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function gateway() view returns(address)
func (sealedBidAuction *SealedBidAuction) PackGateway() []byte {
	enc, err := sealedBidAuction.abi.Pack("gateway")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function gateway() view returns(address)
func (sealedBidAuction *SealedBidAuction) TryPackGateway() ([]byte, error) {
	return sealedBidAuction.abi.Pack("gateway")
}

// UnpackGateway is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x116191b6.
//
// Solidity: function gateway() view returns(address)
func (sealedBidAuction *SealedBidAuction) UnpackGateway(data []byte) (common.Address, error) {
	out, err := sealedBidAuction.abi.Unpack("gateway", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackIsDecided is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8e599743.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function isDecided() view returns(bool)
func (sealedBidAuction *SealedBidAuction) PackIsDecided() []byte {
	enc, err := sealedBidAuction.abi.Pack("isDecided")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackIsDecided is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8e599743.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function isDecided() view returns(bool)
func (sealedBidAuction *SealedBidAuction) TryPackIsDecided() ([]byte, error) {
	return sealedBidAuction.abi.Pack("isDecided")
}

// UnpackIsDecided is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x8e599743.
//
// Solidity: function isDecided() view returns(bool)
func (sealedBidAuction *SealedBidAuction) UnpackIsDecided(data []byte) (bool, error) {
	out, err := sealedBidAuction.abi.Unpack("isDecided", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackKeyId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xaf7c2a36.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyId() view returns(bytes32)
func (sealedBidAuction *SealedBidAuction) PackKeyId() []byte {
	enc, err := sealedBidAuction.abi.Pack("keyId")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xaf7c2a36.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyId() view returns(bytes32)
func (sealedBidAuction *SealedBidAuction) TryPackKeyId() ([]byte, error) {
	return sealedBidAuction.abi.Pack("keyId")
}

// UnpackKeyId is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xaf7c2a36.
//
// Solidity: function keyId() view returns(bytes32)
func (sealedBidAuction *SealedBidAuction) UnpackKeyId(data []byte) ([32]byte, error) {
	out, err := sealedBidAuction.abi.Unpack("keyId", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackMinimumDeposit is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x636bfbab.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function minimumDeposit() view returns(uint96)
func (sealedBidAuction *SealedBidAuction) PackMinimumDeposit() []byte {
	enc, err := sealedBidAuction.abi.Pack("minimumDeposit")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackMinimumDeposit is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x636bfbab.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function minimumDeposit() view returns(uint96)
func (sealedBidAuction *SealedBidAuction) TryPackMinimumDeposit() ([]byte, error) {
	return sealedBidAuction.abi.Pack("minimumDeposit")
}

// UnpackMinimumDeposit is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x636bfbab.
//
// Solidity: function minimumDeposit() view returns(uint96)
func (sealedBidAuction *SealedBidAuction) UnpackMinimumDeposit(data []byte) (*big.Int, error) {
	out, err := sealedBidAuction.abi.Unpack("minimumDeposit", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackPrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa035b1fe.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function price() view returns(uint96)
func (sealedBidAuction *SealedBidAuction) PackPrice() []byte {
	enc, err := sealedBidAuction.abi.Pack("price")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa035b1fe.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function price() view returns(uint96)
func (sealedBidAuction *SealedBidAuction) TryPackPrice() ([]byte, error) {
	return sealedBidAuction.abi.Pack("price")
}

// UnpackPrice is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xa035b1fe.
//
// Solidity: function price() view returns(uint96)
func (sealedBidAuction *SealedBidAuction) UnpackPrice(data []byte) (*big.Int, error) {
	out, err := sealedBidAuction.abi.Unpack("price", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackRequestId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x006d6cae.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function requestId() view returns(uint256)
func (sealedBidAuction *SealedBidAuction) PackRequestId() []byte {
	enc, err := sealedBidAuction.abi.Pack("requestId")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRequestId is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x006d6cae.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function requestId() view returns(uint256)
func (sealedBidAuction *SealedBidAuction) TryPackRequestId() ([]byte, error) {
	return sealedBidAuction.abi.Pack("requestId")
}

// UnpackRequestId is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x006d6cae.
//
// Solidity: function requestId() view returns(uint256)
func (sealedBidAuction *SealedBidAuction) UnpackRequestId(data []byte) (*big.Int, error) {
	out, err := sealedBidAuction.abi.Unpack("requestId", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackReservePrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb2e1eed.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function reservePrice() view returns(uint96)
func (sealedBidAuction *SealedBidAuction) PackReservePrice() []byte {
	enc, err := sealedBidAuction.abi.Pack("reservePrice")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackReservePrice is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb2e1eed.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function reservePrice() view returns(uint96)
func (sealedBidAuction *SealedBidAuction) TryPackReservePrice() ([]byte, error) {
	return sealedBidAuction.abi.Pack("reservePrice")
}

// UnpackReservePrice is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdb2e1eed.
//
// Solidity: function reservePrice() view returns(uint96)
func (sealedBidAuction *SealedBidAuction) UnpackReservePrice(data []byte) (*big.Int, error) {
	out, err := sealedBidAuction.abi.Unpack("reservePrice", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackReveal is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa475b5dd.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function reveal() payable returns()
func (sealedBidAuction *SealedBidAuction) PackReveal() []byte {
	enc, err := sealedBidAuction.abi.Pack("reveal")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackReveal is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa475b5dd.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function reveal() payable returns()
func (sealedBidAuction *SealedBidAuction) TryPackReveal() ([]byte, error) {
	return sealedBidAuction.abi.Pack("reveal")
}

// PackSeller is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x08551a53.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function seller() view returns(address)
func (sealedBidAuction *SealedBidAuction) PackSeller() []byte {
	enc, err := sealedBidAuction.abi.Pack("seller")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSeller is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x08551a53.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function seller() view returns(address)
func (sealedBidAuction *SealedBidAuction) TryPackSeller() ([]byte, error) {
	return sealedBidAuction.abi.Pack("seller")
}

// UnpackSeller is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x08551a53.
//
// Solidity: function seller() view returns(address)
func (sealedBidAuction *SealedBidAuction) UnpackSeller(data []byte) (common.Address, error) {
	out, err := sealedBidAuction.abi.Unpack("seller", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackSettle is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x11da60b4.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function settle() returns()
func (sealedBidAuction *SealedBidAuction) PackSettle() []byte {
	enc, err := sealedBidAuction.abi.Pack("settle")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSettle is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x11da60b4.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function settle() returns()
func (sealedBidAuction *SealedBidAuction) TryPackSettle() ([]byte, error) {
	return sealedBidAuction.abi.Pack("settle")
}

// PackSettled is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8f775839.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function settled() view returns(bool)
func (sealedBidAuction *SealedBidAuction) PackSettled() []byte {
	enc, err := sealedBidAuction.abi.Pack("settled")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSettled is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x8f775839.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function settled() view returns(bool)
func (sealedBidAuction *SealedBidAuction) TryPackSettled() ([]byte, error) {
	return sealedBidAuction.abi.Pack("settled")
}

// UnpackSettled is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x8f775839.
//
// Solidity: function settled() view returns(bool)
func (sealedBidAuction *SealedBidAuction) UnpackSettled(data []byte) (bool, error) {
	out, err := sealedBidAuction.abi.Unpack("settled", data)
	if err != nil {
		return *new(bool), err
	}
	out0 := *abi.ConvertType(out[0], new(bool)).(*bool)
	return out0, nil
}

// PackWinner is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdfbf53ae.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function winner() view returns(address)
func (sealedBidAuction *SealedBidAuction) PackWinner() []byte {
	enc, err := sealedBidAuction.abi.Pack("winner")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWinner is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdfbf53ae.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function winner() view returns(address)
func (sealedBidAuction *SealedBidAuction) TryPackWinner() ([]byte, error) {
	return sealedBidAuction.abi.Pack("winner")
}

// UnpackWinner is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdfbf53ae.
//
// Solidity: function winner() view returns(address)
func (sealedBidAuction *SealedBidAuction) UnpackWinner(data []byte) (common.Address, error) {
	out, err := sealedBidAuction.abi.Unpack("winner", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2e1a7d4d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function withdraw(uint256 number) returns()
func (sealedBidAuction *SealedBidAuction) PackWithdraw(number *big.Int) []byte {
	enc, err := sealedBidAuction.abi.Pack("withdraw", number)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2e1a7d4d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function withdraw(uint256 number) returns()
func (sealedBidAuction *SealedBidAuction) TryPackWithdraw(number *big.Int) ([]byte, error) {
	return sealedBidAuction.abi.Pack("withdraw", number)
}

// SealedBidAuctionAuctionDecided represents a AuctionDecided event raised by the SealedBidAuction contract.
type SealedBidAuctionAuctionDecided struct {
	Winner common.Address
	Price  *big.Int
	Raw    *types.Log // Blockchain specific contextual infos
}

const SealedBidAuctionAuctionDecidedEventName = "AuctionDecided"

// ContractEventName returns the user-defined event name.
func (SealedBidAuctionAuctionDecided) ContractEventName() string {
	return SealedBidAuctionAuctionDecidedEventName
}

// UnpackAuctionDecidedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AuctionDecided(address indexed winner, uint256 price)
func (sealedBidAuction *SealedBidAuction) UnpackAuctionDecidedEvent(log *types.Log) (*SealedBidAuctionAuctionDecided, error) {
	event := "AuctionDecided"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != sealedBidAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(SealedBidAuctionAuctionDecided)
	if len(log.Data) > 0 {
		if err := sealedBidAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range sealedBidAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// SealedBidAuctionAuctionSettled represents a AuctionSettled event raised by the SealedBidAuction contract.
type SealedBidAuctionAuctionSettled struct {
	Winner common.Address
	Price  *big.Int
	Raw    *types.Log // Blockchain specific contextual infos
}

const SealedBidAuctionAuctionSettledEventName = "AuctionSettled"

// ContractEventName returns the user-defined event name.
func (SealedBidAuctionAuctionSettled) ContractEventName() string {
	return SealedBidAuctionAuctionSettledEventName
}

// UnpackAuctionSettledEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event AuctionSettled(address indexed winner, uint256 price)
func (sealedBidAuction *SealedBidAuction) UnpackAuctionSettledEvent(log *types.Log) (*SealedBidAuctionAuctionSettled, error) {
	event := "AuctionSettled"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != sealedBidAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(SealedBidAuctionAuctionSettled)
	if len(log.Data) > 0 {
		if err := sealedBidAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range sealedBidAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// SealedBidAuctionBidPlaced represents a BidPlaced event raised by the SealedBidAuction contract.
type SealedBidAuctionBidPlaced struct {
	Bid     *big.Int
	Bidder  common.Address
	Handle  [32]byte
	Deposit *big.Int
	Raw     *types.Log // Blockchain specific contextual infos
}

const SealedBidAuctionBidPlacedEventName = "BidPlaced"

// ContractEventName returns the user-defined event name.
func (SealedBidAuctionBidPlaced) ContractEventName() string {
	return SealedBidAuctionBidPlacedEventName
}

// UnpackBidPlacedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event BidPlaced(uint256 indexed bid, address indexed bidder, bytes32 indexed handle, uint256 deposit)
func (sealedBidAuction *SealedBidAuction) UnpackBidPlacedEvent(log *types.Log) (*SealedBidAuctionBidPlaced, error) {
	event := "BidPlaced"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != sealedBidAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(SealedBidAuctionBidPlaced)
	if len(log.Data) > 0 {
		if err := sealedBidAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range sealedBidAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// SealedBidAuctionBidVoid represents a BidVoid event raised by the SealedBidAuction contract.
type SealedBidAuctionBidVoid struct {
	Bid    *big.Int
	Status uint8
	Raw    *types.Log // Blockchain specific contextual infos
}

const SealedBidAuctionBidVoidEventName = "BidVoid"

// ContractEventName returns the user-defined event name.
func (SealedBidAuctionBidVoid) ContractEventName() string {
	return SealedBidAuctionBidVoidEventName
}

// UnpackBidVoidEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event BidVoid(uint256 indexed bid, uint8 status)
func (sealedBidAuction *SealedBidAuction) UnpackBidVoidEvent(log *types.Log) (*SealedBidAuctionBidVoid, error) {
	event := "BidVoid"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != sealedBidAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(SealedBidAuctionBidVoid)
	if len(log.Data) > 0 {
		if err := sealedBidAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range sealedBidAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// SealedBidAuctionRevealRequested represents a RevealRequested event raised by the SealedBidAuction contract.
type SealedBidAuctionRevealRequested struct {
	RequestId *big.Int
	Bids      *big.Int
	Raw       *types.Log // Blockchain specific contextual infos
}

const SealedBidAuctionRevealRequestedEventName = "RevealRequested"

// ContractEventName returns the user-defined event name.
func (SealedBidAuctionRevealRequested) ContractEventName() string {
	return SealedBidAuctionRevealRequestedEventName
}

// UnpackRevealRequestedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event RevealRequested(uint256 indexed requestId, uint256 bids)
func (sealedBidAuction *SealedBidAuction) UnpackRevealRequestedEvent(log *types.Log) (*SealedBidAuctionRevealRequested, error) {
	event := "RevealRequested"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != sealedBidAuction.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(SealedBidAuctionRevealRequested)
	if len(log.Data) > 0 {
		if err := sealedBidAuction.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range sealedBidAuction.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (sealedBidAuction *SealedBidAuction) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["AlreadyDecided"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackAlreadyDecidedError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["AuctionAbandoned"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackAuctionAbandonedError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["AuctionClosed"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackAuctionClosedError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["AuctionStillOpen"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackAuctionStillOpenError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["BidInPlay"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackBidInPlayError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["BidSizeWrong"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackBidSizeWrongError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["DepositTooSmall"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackDepositTooSmallError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["GatewayClientOnlyGateway"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackGatewayClientOnlyGatewayError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["GatewayDeploymentTooOld"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackGatewayDeploymentTooOldError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["NotDecided"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackNotDecidedError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["NothingDue"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackNothingDueError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["PricesInvalid"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackPricesInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["RevealPending"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackRevealPendingError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["SafeCastOverflowedUintDowncast"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackSafeCastOverflowedUintDowncastError(raw[4:])
	}
	if bytes.Equal(raw[:4], sealedBidAuction.abi.Errors["TransferFailed"].ID.Bytes()[:4]) {
		return sealedBidAuction.UnpackTransferFailedError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// SealedBidAuctionAlreadyDecided represents a AlreadyDecided error raised by the SealedBidAuction contract.
type SealedBidAuctionAlreadyDecided struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AlreadyDecided()
func SealedBidAuctionAlreadyDecidedErrorID() common.Hash {
	return common.HexToHash("0x8fc60d5de8a264c7f40e3e1b3c8556bdbf8ce2c7140cc09bbaf745a0b05f1f1d")
}

// UnpackAlreadyDecidedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AlreadyDecided()
func (sealedBidAuction *SealedBidAuction) UnpackAlreadyDecidedError(raw []byte) (*SealedBidAuctionAlreadyDecided, error) {
	out := new(SealedBidAuctionAlreadyDecided)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "AlreadyDecided", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionAuctionAbandoned represents a AuctionAbandoned error raised by the SealedBidAuction contract.
type SealedBidAuctionAuctionAbandoned struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AuctionAbandoned()
func SealedBidAuctionAuctionAbandonedErrorID() common.Hash {
	return common.HexToHash("0xd2f096fc9e70fc568ce44f9fd6544a619086eaee3146c09f5eb8182fc61827a6")
}

// UnpackAuctionAbandonedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AuctionAbandoned()
func (sealedBidAuction *SealedBidAuction) UnpackAuctionAbandonedError(raw []byte) (*SealedBidAuctionAuctionAbandoned, error) {
	out := new(SealedBidAuctionAuctionAbandoned)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "AuctionAbandoned", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionAuctionClosed represents a AuctionClosed error raised by the SealedBidAuction contract.
type SealedBidAuctionAuctionClosed struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AuctionClosed()
func SealedBidAuctionAuctionClosedErrorID() common.Hash {
	return common.HexToHash("0x36b6b46dc27de0e2e7407f09bfad8e27b837c2ce3153a08fdebf9279d2cd22b7")
}

// UnpackAuctionClosedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AuctionClosed()
func (sealedBidAuction *SealedBidAuction) UnpackAuctionClosedError(raw []byte) (*SealedBidAuctionAuctionClosed, error) {
	out := new(SealedBidAuctionAuctionClosed)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "AuctionClosed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionAuctionStillOpen represents a AuctionStillOpen error raised by the SealedBidAuction contract.
type SealedBidAuctionAuctionStillOpen struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error AuctionStillOpen()
func SealedBidAuctionAuctionStillOpenErrorID() common.Hash {
	return common.HexToHash("0x6c5863172f76d9df397dae4a73f5e4b3515b1a79f7bf9b1211db7c1f70125d44")
}

// UnpackAuctionStillOpenError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error AuctionStillOpen()
func (sealedBidAuction *SealedBidAuction) UnpackAuctionStillOpenError(raw []byte) (*SealedBidAuctionAuctionStillOpen, error) {
	out := new(SealedBidAuctionAuctionStillOpen)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "AuctionStillOpen", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionBidInPlay represents a BidInPlay error raised by the SealedBidAuction contract.
type SealedBidAuctionBidInPlay struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error BidInPlay()
func SealedBidAuctionBidInPlayErrorID() common.Hash {
	return common.HexToHash("0x2fdccd7b70eed4fc0ec8f47598e7145bf76a2ee2b4c915d81114a4355975bdd3")
}

// UnpackBidInPlayError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error BidInPlay()
func (sealedBidAuction *SealedBidAuction) UnpackBidInPlayError(raw []byte) (*SealedBidAuctionBidInPlay, error) {
	out := new(SealedBidAuctionBidInPlay)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "BidInPlay", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionBidSizeWrong represents a BidSizeWrong error raised by the SealedBidAuction contract.
type SealedBidAuctionBidSizeWrong struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error BidSizeWrong()
func SealedBidAuctionBidSizeWrongErrorID() common.Hash {
	return common.HexToHash("0xb42c3587ca1a0b26caa3a26ae52d0e02a098d33ac572382c887be3e4409802fe")
}

// UnpackBidSizeWrongError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error BidSizeWrong()
func (sealedBidAuction *SealedBidAuction) UnpackBidSizeWrongError(raw []byte) (*SealedBidAuctionBidSizeWrong, error) {
	out := new(SealedBidAuctionBidSizeWrong)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "BidSizeWrong", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionDepositTooSmall represents a DepositTooSmall error raised by the SealedBidAuction contract.
type SealedBidAuctionDepositTooSmall struct {
	Deposit *big.Int
	Minimum *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error DepositTooSmall(uint256 deposit, uint256 minimum)
func SealedBidAuctionDepositTooSmallErrorID() common.Hash {
	return common.HexToHash("0x4a77f2fa62296c5cc216025004b03ed11b511d575baed7939c8b78bbe939738d")
}

// UnpackDepositTooSmallError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error DepositTooSmall(uint256 deposit, uint256 minimum)
func (sealedBidAuction *SealedBidAuction) UnpackDepositTooSmallError(raw []byte) (*SealedBidAuctionDepositTooSmall, error) {
	out := new(SealedBidAuctionDepositTooSmall)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "DepositTooSmall", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionGatewayClientOnlyGateway represents a GatewayClientOnlyGateway error raised by the SealedBidAuction contract.
type SealedBidAuctionGatewayClientOnlyGateway struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func SealedBidAuctionGatewayClientOnlyGatewayErrorID() common.Hash {
	return common.HexToHash("0x99fab4c8c3ba2e7b1a5306a849e46ac598c97e849b737f93ee7e1cd4a7acc590")
}

// UnpackGatewayClientOnlyGatewayError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func (sealedBidAuction *SealedBidAuction) UnpackGatewayClientOnlyGatewayError(raw []byte) (*SealedBidAuctionGatewayClientOnlyGateway, error) {
	out := new(SealedBidAuctionGatewayClientOnlyGateway)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "GatewayClientOnlyGateway", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionGatewayDeploymentTooOld represents a GatewayDeploymentTooOld error raised by the SealedBidAuction contract.
type SealedBidAuctionGatewayDeploymentTooOld struct {
	Reason string
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func SealedBidAuctionGatewayDeploymentTooOldErrorID() common.Hash {
	return common.HexToHash("0x8f4f3e66ddb6fde2547e270dd4cdbb0f872fc78190ba04d920e47e2d01226ea7")
}

// UnpackGatewayDeploymentTooOldError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func (sealedBidAuction *SealedBidAuction) UnpackGatewayDeploymentTooOldError(raw []byte) (*SealedBidAuctionGatewayDeploymentTooOld, error) {
	out := new(SealedBidAuctionGatewayDeploymentTooOld)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "GatewayDeploymentTooOld", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionNotDecided represents a NotDecided error raised by the SealedBidAuction contract.
type SealedBidAuctionNotDecided struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error NotDecided()
func SealedBidAuctionNotDecidedErrorID() common.Hash {
	return common.HexToHash("0x17be5b7bc85784006da64301faaa7e1813a6b818391cb758dc12e1db9010f926")
}

// UnpackNotDecidedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error NotDecided()
func (sealedBidAuction *SealedBidAuction) UnpackNotDecidedError(raw []byte) (*SealedBidAuctionNotDecided, error) {
	out := new(SealedBidAuctionNotDecided)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "NotDecided", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionNothingDue represents a NothingDue error raised by the SealedBidAuction contract.
type SealedBidAuctionNothingDue struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error NothingDue()
func SealedBidAuctionNothingDueErrorID() common.Hash {
	return common.HexToHash("0x86fdb19c22b5459ff505772dc0cccf970e16029c15b56aa5534340b6e2ac90f7")
}

// UnpackNothingDueError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error NothingDue()
func (sealedBidAuction *SealedBidAuction) UnpackNothingDueError(raw []byte) (*SealedBidAuctionNothingDue, error) {
	out := new(SealedBidAuctionNothingDue)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "NothingDue", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionPricesInvalid represents a PricesInvalid error raised by the SealedBidAuction contract.
type SealedBidAuctionPricesInvalid struct {
	ReservePrice   *big.Int
	MinimumDeposit *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error PricesInvalid(uint256 reservePrice, uint256 minimumDeposit)
func SealedBidAuctionPricesInvalidErrorID() common.Hash {
	return common.HexToHash("0x3d8a32a3449077fe3829bd0f5caab4ddb324eed6037dc6be4e2ce099f9d5ab63")
}

// UnpackPricesInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error PricesInvalid(uint256 reservePrice, uint256 minimumDeposit)
func (sealedBidAuction *SealedBidAuction) UnpackPricesInvalidError(raw []byte) (*SealedBidAuctionPricesInvalid, error) {
	out := new(SealedBidAuctionPricesInvalid)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "PricesInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionRevealPending represents a RevealPending error raised by the SealedBidAuction contract.
type SealedBidAuctionRevealPending struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error RevealPending()
func SealedBidAuctionRevealPendingErrorID() common.Hash {
	return common.HexToHash("0xb99f6e324abe82215b939496bd3767cb8d64e05f8cb2aa1b0680a66e4965fc82")
}

// UnpackRevealPendingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error RevealPending()
func (sealedBidAuction *SealedBidAuction) UnpackRevealPendingError(raw []byte) (*SealedBidAuctionRevealPending, error) {
	out := new(SealedBidAuctionRevealPending)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "RevealPending", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionSafeCastOverflowedUintDowncast represents a SafeCastOverflowedUintDowncast error raised by the SealedBidAuction contract.
type SealedBidAuctionSafeCastOverflowedUintDowncast struct {
	Bits  uint8
	Value *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error SafeCastOverflowedUintDowncast(uint8 bits, uint256 value)
func SealedBidAuctionSafeCastOverflowedUintDowncastErrorID() common.Hash {
	return common.HexToHash("0x6dfcc6503a32754ce7a89698e18201fc5294fd4aad43edefee786f88423b1a12")
}

// UnpackSafeCastOverflowedUintDowncastError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error SafeCastOverflowedUintDowncast(uint8 bits, uint256 value)
func (sealedBidAuction *SealedBidAuction) UnpackSafeCastOverflowedUintDowncastError(raw []byte) (*SealedBidAuctionSafeCastOverflowedUintDowncast, error) {
	out := new(SealedBidAuctionSafeCastOverflowedUintDowncast)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "SafeCastOverflowedUintDowncast", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SealedBidAuctionTransferFailed represents a TransferFailed error raised by the SealedBidAuction contract.
type SealedBidAuctionTransferFailed struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error TransferFailed()
func SealedBidAuctionTransferFailedErrorID() common.Hash {
	return common.HexToHash("0x90b8ec1877afffd816d05d9b13947f3ff18ec5851c38bad15ec2b710f92391b1")
}

// UnpackTransferFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error TransferFailed()
func (sealedBidAuction *SealedBidAuction) UnpackTransferFailedError(raw []byte) (*SealedBidAuctionTransferFailed, error) {
	out := new(SealedBidAuctionTransferFailed)
	if err := sealedBidAuction.abi.UnpackIntoInterface(out, "TransferFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SecretBallotMetaData contains all meta data concerning the SecretBallot contract.
var SecretBallotMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractITally\",\"name\":\"tallies_\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"keyHash_\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"members_\",\"type\":\"bytes32\"},{\"internalType\":\"uint24\",\"name\":\"quorum_\",\"type\":\"uint24\"},{\"internalType\":\"uint32\",\"name\":\"duration_\",\"type\":\"uint32\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"number\",\"type\":\"uint256\"},{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"NotMember\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"ProposalExpired\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"reason\",\"type\":\"bytes\"}],\"name\":\"ProposalFailed\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"TallyClientOnlyTallies\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"target\",\"type\":\"address\"}],\"name\":\"TargetForbidden\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"yes\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"no\",\"type\":\"uint256\"}],\"name\":\"ProposalExecuted\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"proposal\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"address\",\"name\":\"target\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"value\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"data\",\"type\":\"bytes\"}],\"name\":\"ProposalMade\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"yes\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"no\",\"type\":\"uint256\"}],\"name\":\"ProposalRejected\",\"type\":\"event\"},{\"inputs\":[],\"name\":\"duration\",\"outputs\":[{\"internalType\":\"uint32\",\"name\":\"\",\"type\":\"uint32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"keyHash\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"members\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"internalType\":\"uint256[]\",\"name\":\"counts\",\"type\":\"uint256[]\"}],\"name\":\"onTotal\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"proposalCount\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"proposalOf\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"target\",\"type\":\"address\"},{\"internalType\":\"uint96\",\"name\":\"value\",\"type\":\"uint96\"},{\"internalType\":\"uint64\",\"name\":\"expiresAt\",\"type\":\"uint64\"},{\"internalType\":\"bytes\",\"name\":\"data\",\"type\":\"bytes\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"number\",\"type\":\"uint256\"},{\"internalType\":\"bytes32[]\",\"name\":\"proof\",\"type\":\"bytes32[]\"},{\"internalType\":\"address\",\"name\":\"target\",\"type\":\"address\"},{\"internalType\":\"uint96\",\"name\":\"value\",\"type\":\"uint96\"},{\"internalType\":\"bytes\",\"name\":\"data\",\"type\":\"bytes\"}],\"name\":\"propose\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"quorum\",\"outputs\":[{\"internalType\":\"uint24\",\"name\":\"\",\"type\":\"uint24\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"tallies\",\"outputs\":[{\"internalType\":\"contractITally\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"internalType\":\"uint256\",\"name\":\"number\",\"type\":\"uint256\"},{\"internalType\":\"bytes32[]\",\"name\":\"proof\",\"type\":\"bytes32[]\"},{\"internalType\":\"bytes\",\"name\":\"ballot\",\"type\":\"bytes\"}],\"name\":\"vote\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"stateMutability\":\"payable\",\"type\":\"receive\"}]",
	ID:  "SecretBallot",
	Bin: "0x6101203461010657601f61144c38819003918201601f19168301916001600160401b0383118484101761010a5780849260a0946040528339810103126101065780516001600160a01b03811681036101065760208201519160408101519160608201519162ffffff8316830361010657608001519063ffffffff82168203610106576080526101005260e05260c05260a05260405161132d908161011f823960805181818161028a01528181610a9a01528181610c3a0152610ce2015260a051818181610375015261098a015260c051818181610246015281816109310152610a59015260e0518181816103ab0152610bb00152610100518181816102e90152610d3e0152f35b5f80fd5b634e487b7160e01b5f52604160045260245ffdfe608080604052600436101561001c575b50361561001a575f80fd5b005b5f905f3560e01c9081630fb5a6b414610d06575080631072654314610c98578063110a336a14610bd45780631703a01814610b7757806344acd3f4146109ad57806361728f3914610954578063bdd4d18d146108fb578063da35c664146108c0578063da92f4c5146101335763f48c0abf0361000f57346101305760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610130576040906004358152600160205220805461012c6100ef600267ffffffffffffffff6001860154169401610e9c565b604051938373ffffffffffffffffffffffffffffffffffffffff869516855260a01c60208501526040840152608060608401526080830190610f5a565b0390f35b80fd5b5060a07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101305760043560243567ffffffffffffffff81116108bc57610181903690600401610d62565b909160443573ffffffffffffffffffffffffffffffffffffffff81168091036108b857606435906bffffffffffffffffffffffff82168092036108b4576084359267ffffffffffffffff84116108b0576101e261026d943690600401610d93565b60408051602081018581523392820192909252929891969261023c919061023481606081015b037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08101835282610e5b565b519020610f9d565b60208151910120907f00000000000000000000000000000000000000000000000000000000000000009788916112e1565b15610881575073ffffffffffffffffffffffffffffffffffffffff7f000000000000000000000000000000000000000000000000000000000000000016948582146108555786547fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8114610788576001019485885563ffffffff7f00000000000000000000000000000000000000000000000000000000000000001663ffffffff4216019063ffffffff8211610828576040516020810191888352604082015284606082015285608082015260a0808201526103518161020860c082018a88610fb6565b519020966040519760c0890189811067ffffffffffffffff8211176107fb576040527f00000000000000000000000000000000000000000000000000000000000000008952602089019263ffffffff169283815260408a017f000000000000000000000000000000000000000000000000000000000000000062ffffff16815260608b01906002825260808c01928d845260a08d01946207a12086526040519d8e917fa533a42b00000000000000000000000000000000000000000000000000000000835260048301525190602401525163ffffffff1660448d01525162ffffff1660648c01525160ff1660848b015251151560a48a01525162ffffff1660c48901523360e4890152873491815a9361010492602095f19687156107f05788976107b5575b5062127500019367ffffffffffffffff8511610788578760405161049981610e12565b848152602081019686885267ffffffffffffffff60408301911681526104be84610ff4565b976104cc604051998a610e5b565b8489523685870111610784577fffffffffffffffffffffffff000000000000000000000000000000000000000073ffffffffffffffffffffffffffffffffffffffff6040868e60029860208f808d8f8482940137010152606088019d8e528152600160205220945116915160a01b1617825567ffffffffffffffff600183019151167fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000082541617905501945194855167ffffffffffffffff8111610757579088959493929160209a61059e8354610dc1565b601f8111610717575b508b601f831160011461064e579181610638969594937fc6dd6ac174a8c5940d2c41ab8df416a9fb8810d9644f3a7bf67ed8d1488d613a9a9b839493610643575b5050507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8260011b9260031b1c19161790555b60405194859485528a850152606060408501526060840191610fb6565b0390a3604051908152f35b015191505f806105e8565b90987fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe08316848b52828b209a5b8181106106fd5750996001928492610638989796957fc6dd6ac174a8c5940d2c41ab8df416a9fb8810d9644f3a7bf67ed8d1488d613a9c9d106106c6575b505050811b01905561061b565b01517fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff60f88460031b161c191690555f80806106b9565b838301518c556001909b019a8d9a50928e01928e0161067b565b828111156105a7578382528c822061074991601f850160051c908f861061074f575b601f82910160051c03910161102e565b5f6105a7565b849150610739565b60248a7f4e487b710000000000000000000000000000000000000000000000000000000081526041600452fd5b8380fd5b6024887f4e487b710000000000000000000000000000000000000000000000000000000081526011600452fd5b9096506020813d6020116107e8575b816107d160209383610e5b565b810103126107e457519562127500610476565b8780fd5b3d91506107c4565b6040513d8a823e3d90fd5b60248b7f4e487b710000000000000000000000000000000000000000000000000000000081526041600452fd5b6024897f4e487b710000000000000000000000000000000000000000000000000000000081526011600452fd5b602487837f16359a82000000000000000000000000000000000000000000000000000000008252600452fd5b7f019b63f800000000000000000000000000000000000000000000000000000000875260045233602452604486fd5b8680fd5b8580fd5b8480fd5b8280fd5b503461013057807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101305760209054604051908152f35b503461013057807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101305760206040517f00000000000000000000000000000000000000000000000000000000000000008152f35b503461013057807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126101305760206040517f00000000000000000000000000000000000000000000000000000000000000008152f35b5034610b435760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610b435760243560443567ffffffffffffffff8111610b4357610a00903690600401610d62565b919060643567ffffffffffffffff8111610b4357610a25610a7e913690600401610d93565b604080516020810187815233928201929092529196929491610a4f91906102348160608101610208565b60208151910120917f0000000000000000000000000000000000000000000000000000000000000000916112e1565b15610b475773ffffffffffffffffffffffffffffffffffffffff7f000000000000000000000000000000000000000000000000000000000000000016803b15610b4357610b1a935f8094604051968795869485937f2fe576370000000000000000000000000000000000000000000000000000000085526004356004860152602485015260016044850152608060648501526084840191610fb6565b03925af18015610b3857610b2c575080f35b61001a91505f90610e5b565b6040513d5f823e3d90fd5b5f80fd5b507f019b63f8000000000000000000000000000000000000000000000000000000005f526004523360245260445ffd5b34610b43575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610b4357602060405162ffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610b435760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610b435760243567ffffffffffffffff8111610b4357610c23903690600401610d62565b73ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000163303610c6c5761001a91600435611049565b7fd0bed9fb000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b34610b43575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610b4357602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b34610b43575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc360112610b435760209063ffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b9181601f84011215610b435782359167ffffffffffffffff8311610b43576020808501948460051b010111610b4357565b9181601f84011215610b435782359167ffffffffffffffff8311610b435760208381860195010111610b4357565b90600182811c92168015610e08575b6020831014610ddb57565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602260045260245ffd5b91607f1691610dd0565b6080810190811067ffffffffffffffff821117610e2e57604052565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff821117610e2e57604052565b9060405191825f825492610eaf84610dc1565b8084529360018116908115610f1a5750600114610ed6575b50610ed492500383610e5b565b565b90505f9291925260205f20905f915b818310610efe575050906020610ed4928201015f610ec7565b6020919350806001915483858901015201910190918492610ee5565b60209350610ed49592507fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0091501682840152151560051b8201015f610ec7565b907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f602080948051918291828752018686015e5f8582860101520116010190565b9060405191602083015260208252610ed4604083610e5b565b601f82602094937fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe093818652868601375f8582860101520116010190565b67ffffffffffffffff8111610e2e57601f017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe01660200190565b5f5b82811061103c57505050565b5f82820155600101611030565b9082156112b457803592600110156112b4576020013591815f52600160205260405f20906040519361107a85610e12565b82549173ffffffffffffffffffffffffffffffffffffffff83168652602086019260a01c83526110c2600267ffffffffffffffff600187015416956040890196875201610e9c565b9360608701948552855f526001602052600260405f205f81555f6001820155016110ec8154610dc1565b9081611251575b505081831115611218575167ffffffffffffffff1642116111f0575f9586957f2041749a72ed295219ba2be2beac04d48265c5ad481e501a2d6e61131eaffcbb60406bffffffffffffffffffffffff9573ffffffffffffffffffffffffffffffffffffffff9582519182526020820152a25116915116915191602083519301915af13d156111e8573d9061118682610ff4565b916111946040519384610e5b565b82523d5f602084013e5b156111a65750565b6111e4906040519182917f6c2fae01000000000000000000000000000000000000000000000000000000008352602060048401526024830190610f5a565b0390fd5b60609061119e565b7f28a72379000000000000000000000000000000000000000000000000000000005f5260045ffd5b509091507f746d71d7608e4b2e14b58c410116e8216d5ea05562667670759d710c7fac5b659394506040809350519182526020820152a2565b81601f5f93116001146112685750555b5f806110f3565b818352602083206112a491601f0160051c7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff019060010161102e565b8082528160208120915555611261565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603260045260245ffd5b9092915f925b84841015611325578360051b830135908181105f14611314575f52602052600160405f205b9301926112e7565b905f52602052600160405f2061130c565b14939250505056",
}

// SecretBallot is an auto generated Go binding around an Ethereum contract.
type SecretBallot struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *SecretBallot) GetABI() abi.ABI {
	return c.abi
}

// NewSecretBallot creates a new instance of SecretBallot.
func NewSecretBallot() *SecretBallot {
	parsed, err := SecretBallotMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &SecretBallot{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *SecretBallot) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address tallies_, bytes32 keyHash_, bytes32 members_, uint24 quorum_, uint32 duration_) returns()
func (secretBallot *SecretBallot) PackConstructor(tallies_ common.Address, keyHash_ [32]byte, members_ [32]byte, quorum_ *big.Int, duration_ uint32) []byte {
	enc, err := secretBallot.abi.Pack("", tallies_, keyHash_, members_, quorum_, duration_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackDuration is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0fb5a6b4.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function duration() view returns(uint32)
func (secretBallot *SecretBallot) PackDuration() []byte {
	enc, err := secretBallot.abi.Pack("duration")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDuration is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0fb5a6b4.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function duration() view returns(uint32)
func (secretBallot *SecretBallot) TryPackDuration() ([]byte, error) {
	return secretBallot.abi.Pack("duration")
}

// UnpackDuration is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x0fb5a6b4.
//
// Solidity: function duration() view returns(uint32)
func (secretBallot *SecretBallot) UnpackDuration(data []byte) (uint32, error) {
	out, err := secretBallot.abi.Unpack("duration", data)
	if err != nil {
		return *new(uint32), err
	}
	out0 := *abi.ConvertType(out[0], new(uint32)).(*uint32)
	return out0, nil
}

// PackKeyHash is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x61728f39.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyHash() view returns(bytes32)
func (secretBallot *SecretBallot) PackKeyHash() []byte {
	enc, err := secretBallot.abi.Pack("keyHash")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyHash is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x61728f39.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyHash() view returns(bytes32)
func (secretBallot *SecretBallot) TryPackKeyHash() ([]byte, error) {
	return secretBallot.abi.Pack("keyHash")
}

// UnpackKeyHash is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x61728f39.
//
// Solidity: function keyHash() view returns(bytes32)
func (secretBallot *SecretBallot) UnpackKeyHash(data []byte) ([32]byte, error) {
	out, err := secretBallot.abi.Unpack("keyHash", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackMembers is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xbdd4d18d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function members() view returns(bytes32)
func (secretBallot *SecretBallot) PackMembers() []byte {
	enc, err := secretBallot.abi.Pack("members")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackMembers is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xbdd4d18d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function members() view returns(bytes32)
func (secretBallot *SecretBallot) TryPackMembers() ([]byte, error) {
	return secretBallot.abi.Pack("members")
}

// UnpackMembers is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xbdd4d18d.
//
// Solidity: function members() view returns(bytes32)
func (secretBallot *SecretBallot) UnpackMembers(data []byte) ([32]byte, error) {
	out, err := secretBallot.abi.Unpack("members", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackOnTotal is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x110a336a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function onTotal(bytes32 tally, uint256[] counts) returns()
func (secretBallot *SecretBallot) PackOnTotal(tally [32]byte, counts []*big.Int) []byte {
	enc, err := secretBallot.abi.Pack("onTotal", tally, counts)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackOnTotal is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x110a336a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function onTotal(bytes32 tally, uint256[] counts) returns()
func (secretBallot *SecretBallot) TryPackOnTotal(tally [32]byte, counts []*big.Int) ([]byte, error) {
	return secretBallot.abi.Pack("onTotal", tally, counts)
}

// PackProposalCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xda35c664.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function proposalCount() view returns(uint256)
func (secretBallot *SecretBallot) PackProposalCount() []byte {
	enc, err := secretBallot.abi.Pack("proposalCount")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackProposalCount is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xda35c664.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function proposalCount() view returns(uint256)
func (secretBallot *SecretBallot) TryPackProposalCount() ([]byte, error) {
	return secretBallot.abi.Pack("proposalCount")
}

// UnpackProposalCount is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xda35c664.
//
// Solidity: function proposalCount() view returns(uint256)
func (secretBallot *SecretBallot) UnpackProposalCount(data []byte) (*big.Int, error) {
	out, err := secretBallot.abi.Unpack("proposalCount", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackProposalOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xf48c0abf.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function proposalOf(bytes32 tally) view returns(address target, uint96 value, uint64 expiresAt, bytes data)
func (secretBallot *SecretBallot) PackProposalOf(tally [32]byte) []byte {
	enc, err := secretBallot.abi.Pack("proposalOf", tally)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackProposalOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xf48c0abf.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function proposalOf(bytes32 tally) view returns(address target, uint96 value, uint64 expiresAt, bytes data)
func (secretBallot *SecretBallot) TryPackProposalOf(tally [32]byte) ([]byte, error) {
	return secretBallot.abi.Pack("proposalOf", tally)
}

// ProposalOfOutput serves as a container for the return parameters of contract
// method ProposalOf.
type ProposalOfOutput struct {
	Target    common.Address
	Value     *big.Int
	ExpiresAt uint64
	Data      []byte
}

// UnpackProposalOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xf48c0abf.
//
// Solidity: function proposalOf(bytes32 tally) view returns(address target, uint96 value, uint64 expiresAt, bytes data)
func (secretBallot *SecretBallot) UnpackProposalOf(data []byte) (ProposalOfOutput, error) {
	out, err := secretBallot.abi.Unpack("proposalOf", data)
	outstruct := new(ProposalOfOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.Target = *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	outstruct.Value = abi.ConvertType(out[1], new(big.Int)).(*big.Int)
	outstruct.ExpiresAt = *abi.ConvertType(out[2], new(uint64)).(*uint64)
	outstruct.Data = *abi.ConvertType(out[3], new([]byte)).(*[]byte)
	return *outstruct, nil
}

// PackPropose is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xda92f4c5.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function propose(uint256 number, bytes32[] proof, address target, uint96 value, bytes data) payable returns(bytes32 tally)
func (secretBallot *SecretBallot) PackPropose(number *big.Int, proof [][32]byte, target common.Address, value *big.Int, data []byte) []byte {
	enc, err := secretBallot.abi.Pack("propose", number, proof, target, value, data)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPropose is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xda92f4c5.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function propose(uint256 number, bytes32[] proof, address target, uint96 value, bytes data) payable returns(bytes32 tally)
func (secretBallot *SecretBallot) TryPackPropose(number *big.Int, proof [][32]byte, target common.Address, value *big.Int, data []byte) ([]byte, error) {
	return secretBallot.abi.Pack("propose", number, proof, target, value, data)
}

// UnpackPropose is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xda92f4c5.
//
// Solidity: function propose(uint256 number, bytes32[] proof, address target, uint96 value, bytes data) payable returns(bytes32 tally)
func (secretBallot *SecretBallot) UnpackPropose(data []byte) ([32]byte, error) {
	out, err := secretBallot.abi.Unpack("propose", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackQuorum is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1703a018.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function quorum() view returns(uint24)
func (secretBallot *SecretBallot) PackQuorum() []byte {
	enc, err := secretBallot.abi.Pack("quorum")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackQuorum is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x1703a018.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function quorum() view returns(uint24)
func (secretBallot *SecretBallot) TryPackQuorum() ([]byte, error) {
	return secretBallot.abi.Pack("quorum")
}

// UnpackQuorum is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x1703a018.
//
// Solidity: function quorum() view returns(uint24)
func (secretBallot *SecretBallot) UnpackQuorum(data []byte) (*big.Int, error) {
	out, err := secretBallot.abi.Unpack("quorum", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackTallies is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x10726543.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function tallies() view returns(address)
func (secretBallot *SecretBallot) PackTallies() []byte {
	enc, err := secretBallot.abi.Pack("tallies")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackTallies is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x10726543.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function tallies() view returns(address)
func (secretBallot *SecretBallot) TryPackTallies() ([]byte, error) {
	return secretBallot.abi.Pack("tallies")
}

// UnpackTallies is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x10726543.
//
// Solidity: function tallies() view returns(address)
func (secretBallot *SecretBallot) UnpackTallies(data []byte) (common.Address, error) {
	out, err := secretBallot.abi.Unpack("tallies", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackVote is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x44acd3f4.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function vote(bytes32 tally, uint256 number, bytes32[] proof, bytes ballot) returns()
func (secretBallot *SecretBallot) PackVote(tally [32]byte, number *big.Int, proof [][32]byte, ballot []byte) []byte {
	enc, err := secretBallot.abi.Pack("vote", tally, number, proof, ballot)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackVote is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x44acd3f4.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function vote(bytes32 tally, uint256 number, bytes32[] proof, bytes ballot) returns()
func (secretBallot *SecretBallot) TryPackVote(tally [32]byte, number *big.Int, proof [][32]byte, ballot []byte) ([]byte, error) {
	return secretBallot.abi.Pack("vote", tally, number, proof, ballot)
}

// SecretBallotProposalExecuted represents a ProposalExecuted event raised by the SecretBallot contract.
type SecretBallotProposalExecuted struct {
	Tally [32]byte
	Yes   *big.Int
	No    *big.Int
	Raw   *types.Log // Blockchain specific contextual infos
}

const SecretBallotProposalExecutedEventName = "ProposalExecuted"

// ContractEventName returns the user-defined event name.
func (SecretBallotProposalExecuted) ContractEventName() string {
	return SecretBallotProposalExecutedEventName
}

// UnpackProposalExecutedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event ProposalExecuted(bytes32 indexed tally, uint256 yes, uint256 no)
func (secretBallot *SecretBallot) UnpackProposalExecutedEvent(log *types.Log) (*SecretBallotProposalExecuted, error) {
	event := "ProposalExecuted"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != secretBallot.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(SecretBallotProposalExecuted)
	if len(log.Data) > 0 {
		if err := secretBallot.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range secretBallot.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// SecretBallotProposalMade represents a ProposalMade event raised by the SecretBallot contract.
type SecretBallotProposalMade struct {
	Tally    [32]byte
	Proposal *big.Int
	Target   common.Address
	Value    *big.Int
	Data     []byte
	Raw      *types.Log // Blockchain specific contextual infos
}

const SecretBallotProposalMadeEventName = "ProposalMade"

// ContractEventName returns the user-defined event name.
func (SecretBallotProposalMade) ContractEventName() string {
	return SecretBallotProposalMadeEventName
}

// UnpackProposalMadeEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event ProposalMade(bytes32 indexed tally, uint256 indexed proposal, address target, uint256 value, bytes data)
func (secretBallot *SecretBallot) UnpackProposalMadeEvent(log *types.Log) (*SecretBallotProposalMade, error) {
	event := "ProposalMade"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != secretBallot.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(SecretBallotProposalMade)
	if len(log.Data) > 0 {
		if err := secretBallot.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range secretBallot.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// SecretBallotProposalRejected represents a ProposalRejected event raised by the SecretBallot contract.
type SecretBallotProposalRejected struct {
	Tally [32]byte
	Yes   *big.Int
	No    *big.Int
	Raw   *types.Log // Blockchain specific contextual infos
}

const SecretBallotProposalRejectedEventName = "ProposalRejected"

// ContractEventName returns the user-defined event name.
func (SecretBallotProposalRejected) ContractEventName() string {
	return SecretBallotProposalRejectedEventName
}

// UnpackProposalRejectedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event ProposalRejected(bytes32 indexed tally, uint256 yes, uint256 no)
func (secretBallot *SecretBallot) UnpackProposalRejectedEvent(log *types.Log) (*SecretBallotProposalRejected, error) {
	event := "ProposalRejected"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != secretBallot.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(SecretBallotProposalRejected)
	if len(log.Data) > 0 {
		if err := secretBallot.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range secretBallot.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (secretBallot *SecretBallot) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], secretBallot.abi.Errors["NotMember"].ID.Bytes()[:4]) {
		return secretBallot.UnpackNotMemberError(raw[4:])
	}
	if bytes.Equal(raw[:4], secretBallot.abi.Errors["ProposalExpired"].ID.Bytes()[:4]) {
		return secretBallot.UnpackProposalExpiredError(raw[4:])
	}
	if bytes.Equal(raw[:4], secretBallot.abi.Errors["ProposalFailed"].ID.Bytes()[:4]) {
		return secretBallot.UnpackProposalFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], secretBallot.abi.Errors["TallyClientOnlyTallies"].ID.Bytes()[:4]) {
		return secretBallot.UnpackTallyClientOnlyTalliesError(raw[4:])
	}
	if bytes.Equal(raw[:4], secretBallot.abi.Errors["TargetForbidden"].ID.Bytes()[:4]) {
		return secretBallot.UnpackTargetForbiddenError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// SecretBallotNotMember represents a NotMember error raised by the SecretBallot contract.
type SecretBallotNotMember struct {
	Number  *big.Int
	Account common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error NotMember(uint256 number, address account)
func SecretBallotNotMemberErrorID() common.Hash {
	return common.HexToHash("0x019b63f887cbbddb809ecf6bc5204ba861e948b8b7ca1690ce89252b269e30ea")
}

// UnpackNotMemberError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error NotMember(uint256 number, address account)
func (secretBallot *SecretBallot) UnpackNotMemberError(raw []byte) (*SecretBallotNotMember, error) {
	out := new(SecretBallotNotMember)
	if err := secretBallot.abi.UnpackIntoInterface(out, "NotMember", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SecretBallotProposalExpired represents a ProposalExpired error raised by the SecretBallot contract.
type SecretBallotProposalExpired struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error ProposalExpired()
func SecretBallotProposalExpiredErrorID() common.Hash {
	return common.HexToHash("0x28a723797d508f20ee569ee5d3d67de2dbc3520b690fcaf0220e8a536084fb95")
}

// UnpackProposalExpiredError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error ProposalExpired()
func (secretBallot *SecretBallot) UnpackProposalExpiredError(raw []byte) (*SecretBallotProposalExpired, error) {
	out := new(SecretBallotProposalExpired)
	if err := secretBallot.abi.UnpackIntoInterface(out, "ProposalExpired", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SecretBallotProposalFailed represents a ProposalFailed error raised by the SecretBallot contract.
type SecretBallotProposalFailed struct {
	Reason []byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error ProposalFailed(bytes reason)
func SecretBallotProposalFailedErrorID() common.Hash {
	return common.HexToHash("0x6c2fae01ccd7caa7994dcbf4c21c1d0e8d88953c000ff927443ba291ad348c59")
}

// UnpackProposalFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error ProposalFailed(bytes reason)
func (secretBallot *SecretBallot) UnpackProposalFailedError(raw []byte) (*SecretBallotProposalFailed, error) {
	out := new(SecretBallotProposalFailed)
	if err := secretBallot.abi.UnpackIntoInterface(out, "ProposalFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SecretBallotTallyClientOnlyTallies represents a TallyClientOnlyTallies error raised by the SecretBallot contract.
type SecretBallotTallyClientOnlyTallies struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error TallyClientOnlyTallies(address caller)
func SecretBallotTallyClientOnlyTalliesErrorID() common.Hash {
	return common.HexToHash("0xd0bed9fb1834b0c74dfab6e9e93972547d125e3c6e2511a96233272127bd5044")
}

// UnpackTallyClientOnlyTalliesError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error TallyClientOnlyTallies(address caller)
func (secretBallot *SecretBallot) UnpackTallyClientOnlyTalliesError(raw []byte) (*SecretBallotTallyClientOnlyTallies, error) {
	out := new(SecretBallotTallyClientOnlyTallies)
	if err := secretBallot.abi.UnpackIntoInterface(out, "TallyClientOnlyTallies", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SecretBallotTargetForbidden represents a TargetForbidden error raised by the SecretBallot contract.
type SecretBallotTargetForbidden struct {
	Target common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error TargetForbidden(address target)
func SecretBallotTargetForbiddenErrorID() common.Hash {
	return common.HexToHash("0x16359a820dcd70353c18fb8276f07c7b4b500e571b1074f0d24d7d8aac379580")
}

// UnpackTargetForbiddenError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error TargetForbidden(address target)
func (secretBallot *SecretBallot) UnpackTargetForbiddenError(raw []byte) (*SecretBallotTargetForbidden, error) {
	out := new(SecretBallotTargetForbidden)
	if err := secretBallot.abi.UnpackIntoInterface(out, "TargetForbidden", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SecretNoteMetaData contains all meta data concerning the SecretNote contract.
var SecretNoteMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"gateway_\",\"type\":\"address\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayClientOnlyGateway\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"string\",\"name\":\"reason\",\"type\":\"string\"}],\"name\":\"GatewayDeploymentTooOld\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"NoSuchNote\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"enumStatus\",\"name\":\"status\",\"type\":\"uint8\"},{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"note\",\"type\":\"bytes\"}],\"name\":\"NoteOpened\",\"type\":\"event\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"name\":\"digestOf\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"gateway\",\"outputs\":[{\"internalType\":\"contractIGateway\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"},{\"internalType\":\"bytes32[]\",\"name\":\"handles\",\"type\":\"bytes32[]\"},{\"internalType\":\"enumStatus[]\",\"name\":\"statuses\",\"type\":\"uint8[]\"},{\"internalType\":\"bytes[]\",\"name\":\"plaintexts\",\"type\":\"bytes[]\"}],\"name\":\"noteOpened\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"}],\"name\":\"open\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"requestId\",\"type\":\"uint256\"}],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"ciphertext\",\"type\":\"bytes\"}],\"name\":\"write\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"handle\",\"type\":\"bytes32\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "SecretNote",
	Bin: "0x60a03461007f57601f610b0d38819003918201601f19168301916001600160401b038311848410176100835780849260209460405283398101031261007f57516001600160a01b038116810361007f57608052604051610a75908161009882396080518181816101350152818161022f01528181610731015261091f0152f35b5f80fd5b634e487b7160e01b5f52604160045260245ffdfe6080806040526004361015610012575f80fd5b5f3560e01c908163116191b6146108d7575080632020b8a5146106875780636901eb1e14610640578063d3b3f73a146101b15763f373ddac14610053575f80fd5b3461019a5760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261019a5760443567ffffffffffffffff811161019a573660238201121561019a57806004013567ffffffffffffffff811161019a57366024828401011161019a5761011b9160209160405193849283927f6e62937f00000000000000000000000000000000000000000000000000000000845233600485015260043560248501526024356044850152608060648501526024608485019201610a2a565b03815f73ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165af180156101a6575f9061016f575b602090604051908152f35b506020813d60201161019e575b81610189602093836109e9565b8101031261019a5760209051610164565b5f80fd5b3d915061017c565b6040513d5f823e3d90fd5b60207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261019a5760408051906101ea81836109e9565b60018252602082017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0820136823773ffffffffffffffffffffffffffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001682517faa68d7740000000000000000000000000000000000000000000000000000000081523060048201523360248201526004356044820152602081606481855afa908115610604575f9161060e575b508351907f0c1a880a0000000000000000000000000000000000000000000000000000000082526004820152602081602481855afa908115610604575f916105d2575b506102ec85610a68565b526102f684610a68565b51156105aa57610e105f6060855161030d816109cd565b828152826020820152828782015201528351907f4d8b3165000000000000000000000000000000000000000000000000000000008252602082600481865afa80156105a0575f90610553575b67ffffffffffffffff8093508116821061054b575b501667ffffffffffffffff4216019067ffffffffffffffff821161051e57835191610398836109cd565b600183526020830190620249f0825267ffffffffffffffff8685019116815260608401933385528651977f41ba06cc00000000000000000000000000000000000000000000000000000000895260c489019060c060048b01525180915260e4890196905f5b818110610508575050507f2020b8a5000000000000000000000000000000000000000000000000000000006024890152519460038610156104db5773ffffffffffffffffffffffffffffffffffffffff889567ffffffffffffffff87959463ffffffff879660209b60448901525116606487015251166084850152511660a4830152039134905af19081156104d2575f9161049d575b6020925051908152f35b90506020823d6020116104ca575b816104b8602093836109e9565b8101031261019a576020915190610493565b3d91506104ab565b513d5f823e3d90fd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602160045260245ffd5b82518952602098890198909201916001016103fd565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b90508661036e565b50906020813d602011610598575b8161056e602093836109e9565b8101031261019a57519067ffffffffffffffff8216820361019a5767ffffffffffffffff91610359565b3d9150610561565b85513d5f823e3d90fd5b7fae1055b2000000000000000000000000000000000000000000000000000000005f5260045ffd5b90506020813d6020116105fc575b816105ed602093836109e9565b8101031261019a5751856102e2565b3d91506105e0565b84513d5f823e3d90fd5b90506020813d602011610638575b81610629602093836109e9565b8101031261019a57518561029f565b3d915061061c565b3461019a5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261019a576004355f525f602052602060405f2054604051908152f35b3461019a5760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261019a5760243567ffffffffffffffff811161019a576106d6903690600401610943565b9060443567ffffffffffffffff811161019a576106f7903690600401610943565b60643567ffffffffffffffff811161019a57610717903690600401610943565b92909173ffffffffffffffffffffffffffffffffffffffff7f00000000000000000000000000000000000000000000000000000000000000001633036108ab57156107ca573593600485101561019a57600185146107f7575b156107ca577f3e711fcd2f42b6efde5d99e1ed4a2ddfb91177799d69acca15676183a642a177916107a091610974565b9290936107c56040519283928352604060208401523595600435956040840191610a2a565b0390a3005b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603260045260245ffd5b6108018383610974565b67ffffffffffffffff811161087e576040519061084660207fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f84011601836109e9565b8082526020820192368282011161019a57815f9260209286378301015251902081156107ca5784355f525f60205260405f2055610770565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b7f99fab4c8000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b3461019a575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261019a5760209073ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b9181601f8401121561019a5782359167ffffffffffffffff831161019a576020808501948460051b01011161019a57565b90156107ca578035907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe18136030182121561019a57019081359167ffffffffffffffff831161019a57602001823603811361019a579190565b6080810190811067ffffffffffffffff82111761087e57604052565b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff82111761087e57604052565b601f82602094937fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe093818652868601375f8582860101520116010190565b8051156107ca576020019056",
}

// SecretNote is an auto generated Go binding around an Ethereum contract.
type SecretNote struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *SecretNote) GetABI() abi.ABI {
	return c.abi
}

// NewSecretNote creates a new instance of SecretNote.
func NewSecretNote() *SecretNote {
	parsed, err := SecretNoteMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &SecretNote{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *SecretNote) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address gateway_) returns()
func (secretNote *SecretNote) PackConstructor(gateway_ common.Address) []byte {
	enc, err := secretNote.abi.Pack("", gateway_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackDigestOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6901eb1e.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function digestOf(bytes32 handle) view returns(bytes32)
func (secretNote *SecretNote) PackDigestOf(handle [32]byte) []byte {
	enc, err := secretNote.abi.Pack("digestOf", handle)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDigestOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6901eb1e.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function digestOf(bytes32 handle) view returns(bytes32)
func (secretNote *SecretNote) TryPackDigestOf(handle [32]byte) ([]byte, error) {
	return secretNote.abi.Pack("digestOf", handle)
}

// UnpackDigestOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x6901eb1e.
//
// Solidity: function digestOf(bytes32 handle) view returns(bytes32)
func (secretNote *SecretNote) UnpackDigestOf(data []byte) ([32]byte, error) {
	out, err := secretNote.abi.Unpack("digestOf", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function gateway() view returns(address)
func (secretNote *SecretNote) PackGateway() []byte {
	enc, err := secretNote.abi.Pack("gateway")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGateway is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x116191b6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function gateway() view returns(address)
func (secretNote *SecretNote) TryPackGateway() ([]byte, error) {
	return secretNote.abi.Pack("gateway")
}

// UnpackGateway is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x116191b6.
//
// Solidity: function gateway() view returns(address)
func (secretNote *SecretNote) UnpackGateway(data []byte) (common.Address, error) {
	out, err := secretNote.abi.Unpack("gateway", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackNoteOpened is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2020b8a5.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function noteOpened(uint256 requestId, bytes32[] handles, uint8[] statuses, bytes[] plaintexts) returns()
func (secretNote *SecretNote) PackNoteOpened(requestId *big.Int, handles [][32]byte, statuses []uint8, plaintexts [][]byte) []byte {
	enc, err := secretNote.abi.Pack("noteOpened", requestId, handles, statuses, plaintexts)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackNoteOpened is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2020b8a5.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function noteOpened(uint256 requestId, bytes32[] handles, uint8[] statuses, bytes[] plaintexts) returns()
func (secretNote *SecretNote) TryPackNoteOpened(requestId *big.Int, handles [][32]byte, statuses []uint8, plaintexts [][]byte) ([]byte, error) {
	return secretNote.abi.Pack("noteOpened", requestId, handles, statuses, plaintexts)
}

// PackOpen is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd3b3f73a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function open(bytes32 salt) payable returns(uint256 requestId)
func (secretNote *SecretNote) PackOpen(salt [32]byte) []byte {
	enc, err := secretNote.abi.Pack("open", salt)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackOpen is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd3b3f73a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function open(bytes32 salt) payable returns(uint256 requestId)
func (secretNote *SecretNote) TryPackOpen(salt [32]byte) ([]byte, error) {
	return secretNote.abi.Pack("open", salt)
}

// UnpackOpen is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xd3b3f73a.
//
// Solidity: function open(bytes32 salt) payable returns(uint256 requestId)
func (secretNote *SecretNote) UnpackOpen(data []byte) (*big.Int, error) {
	out, err := secretNote.abi.Unpack("open", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackWrite is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xf373ddac.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function write(bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (secretNote *SecretNote) PackWrite(salt [32]byte, keyId [32]byte, ciphertext []byte) []byte {
	enc, err := secretNote.abi.Pack("write", salt, keyId, ciphertext)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWrite is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xf373ddac.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function write(bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (secretNote *SecretNote) TryPackWrite(salt [32]byte, keyId [32]byte, ciphertext []byte) ([]byte, error) {
	return secretNote.abi.Pack("write", salt, keyId, ciphertext)
}

// UnpackWrite is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xf373ddac.
//
// Solidity: function write(bytes32 salt, bytes32 keyId, bytes ciphertext) returns(bytes32 handle)
func (secretNote *SecretNote) UnpackWrite(data []byte) ([32]byte, error) {
	out, err := secretNote.abi.Unpack("write", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// SecretNoteNoteOpened represents a NoteOpened event raised by the SecretNote contract.
type SecretNoteNoteOpened struct {
	RequestId *big.Int
	Handle    [32]byte
	Status    uint8
	Note      []byte
	Raw       *types.Log // Blockchain specific contextual infos
}

const SecretNoteNoteOpenedEventName = "NoteOpened"

// ContractEventName returns the user-defined event name.
func (SecretNoteNoteOpened) ContractEventName() string {
	return SecretNoteNoteOpenedEventName
}

// UnpackNoteOpenedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event NoteOpened(uint256 indexed requestId, bytes32 indexed handle, uint8 status, bytes note)
func (secretNote *SecretNote) UnpackNoteOpenedEvent(log *types.Log) (*SecretNoteNoteOpened, error) {
	event := "NoteOpened"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != secretNote.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(SecretNoteNoteOpened)
	if len(log.Data) > 0 {
		if err := secretNote.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range secretNote.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (secretNote *SecretNote) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], secretNote.abi.Errors["GatewayClientOnlyGateway"].ID.Bytes()[:4]) {
		return secretNote.UnpackGatewayClientOnlyGatewayError(raw[4:])
	}
	if bytes.Equal(raw[:4], secretNote.abi.Errors["GatewayDeploymentTooOld"].ID.Bytes()[:4]) {
		return secretNote.UnpackGatewayDeploymentTooOldError(raw[4:])
	}
	if bytes.Equal(raw[:4], secretNote.abi.Errors["NoSuchNote"].ID.Bytes()[:4]) {
		return secretNote.UnpackNoSuchNoteError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// SecretNoteGatewayClientOnlyGateway represents a GatewayClientOnlyGateway error raised by the SecretNote contract.
type SecretNoteGatewayClientOnlyGateway struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func SecretNoteGatewayClientOnlyGatewayErrorID() common.Hash {
	return common.HexToHash("0x99fab4c8c3ba2e7b1a5306a849e46ac598c97e849b737f93ee7e1cd4a7acc590")
}

// UnpackGatewayClientOnlyGatewayError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayClientOnlyGateway(address caller)
func (secretNote *SecretNote) UnpackGatewayClientOnlyGatewayError(raw []byte) (*SecretNoteGatewayClientOnlyGateway, error) {
	out := new(SecretNoteGatewayClientOnlyGateway)
	if err := secretNote.abi.UnpackIntoInterface(out, "GatewayClientOnlyGateway", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SecretNoteGatewayDeploymentTooOld represents a GatewayDeploymentTooOld error raised by the SecretNote contract.
type SecretNoteGatewayDeploymentTooOld struct {
	Reason string
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func SecretNoteGatewayDeploymentTooOldErrorID() common.Hash {
	return common.HexToHash("0x8f4f3e66ddb6fde2547e270dd4cdbb0f872fc78190ba04d920e47e2d01226ea7")
}

// UnpackGatewayDeploymentTooOldError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayDeploymentTooOld(string reason)
func (secretNote *SecretNote) UnpackGatewayDeploymentTooOldError(raw []byte) (*SecretNoteGatewayDeploymentTooOld, error) {
	out := new(SecretNoteGatewayDeploymentTooOld)
	if err := secretNote.abi.UnpackIntoInterface(out, "GatewayDeploymentTooOld", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// SecretNoteNoSuchNote represents a NoSuchNote error raised by the SecretNote contract.
type SecretNoteNoSuchNote struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error NoSuchNote()
func SecretNoteNoSuchNoteErrorID() common.Hash {
	return common.HexToHash("0xae1055b22cd8d90ec5f65e6057fc86b2423855636b1f78d077530a2217ad0e71")
}

// UnpackNoSuchNoteError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error NoSuchNote()
func (secretNote *SecretNote) UnpackNoSuchNoteError(raw []byte) (*SecretNoteNoSuchNote, error) {
	out := new(SecretNoteNoSuchNote)
	if err := secretNote.abi.UnpackIntoInterface(out, "NoSuchNote", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractMetaData contains all meta data concerning the TallyContract contract.
var TallyContractMetaData = bind.MetaData{
	ABI: "[{\"inputs\":[{\"internalType\":\"contractIKMSRegistry\",\"name\":\"registry_\",\"type\":\"address\"},{\"internalType\":\"address\",\"name\":\"governor_\",\"type\":\"address\"},{\"internalType\":\"uint64\",\"name\":\"delay_\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"treasury_\",\"type\":\"address\"},{\"internalType\":\"uint96\",\"name\":\"feeRate_\",\"type\":\"uint96\"}],\"stateMutability\":\"nonpayable\",\"type\":\"constructor\"},{\"inputs\":[],\"name\":\"GatewayAddressMissing\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayBallotInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"available\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"needed\",\"type\":\"uint256\"}],\"name\":\"GatewayCallbackGasMissing\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"reason\",\"type\":\"bytes\"}],\"name\":\"GatewayChangeFailed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayChangeInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"executableAt\",\"type\":\"uint256\"}],\"name\":\"GatewayChangeTooEarly\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"executableUntil\",\"type\":\"uint256\"}],\"name\":\"GatewayChangeTooLate\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"GatewayChangeUnknown\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayDataNotWritten\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"GatewayKeyExists\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"enumKeyStatus\",\"name\":\"status\",\"type\":\"uint8\"}],\"name\":\"GatewayKeyStatus\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"activatableAt\",\"type\":\"uint256\"}],\"name\":\"GatewayKeyTooEarly\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"caller\",\"type\":\"address\"}],\"name\":\"GatewayNotGovernor\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"GatewayNothingToWithdraw\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayOnlyScheduled\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"precompile\",\"type\":\"address\"}],\"name\":\"GatewayPrecompileFailed\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayRefundAddressMissing\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"seat\",\"type\":\"uint256\"}],\"name\":\"GatewaySeatTaken\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"string\",\"name\":\"setting\",\"type\":\"string\"}],\"name\":\"GatewaySettingInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"GatewayTallyCallbackFailed\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"GatewayTallyClosed\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"GatewayTallyExists\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"GatewayTallyFull\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayTallyKeyInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"}],\"name\":\"GatewayTallyKeyPublic\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"internalType\":\"enumTallyState\",\"name\":\"state\",\"type\":\"uint8\"}],\"name\":\"GatewayTallyNotPending\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"GatewayTallyNothingToRetry\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"GatewayTallyPending\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"GatewayTooFewBallots\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"GatewayTotalInvalid\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"GatewayTransferFailed\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"paid\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"needed\",\"type\":\"uint256\"}],\"name\":\"GatewayUnderpriced\",\"type\":\"error\"},{\"inputs\":[{\"internalType\":\"uint256\",\"name\":\"weight\",\"type\":\"uint256\"}],\"name\":\"GatewayWeightInvalid\",\"type\":\"error\"},{\"inputs\":[],\"name\":\"ReentrancyGuardReentrantCall\",\"type\":\"error\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"uint256\",\"name\":\"seat\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"weight\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"sealedHash\",\"type\":\"bytes32\"}],\"name\":\"BallotCast\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"ChangeCancelled\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"action\",\"type\":\"bytes\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"executableAt\",\"type\":\"uint64\"}],\"name\":\"ChangeScheduled\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":false,\"internalType\":\"address\",\"name\":\"governor\",\"type\":\"address\"}],\"name\":\"GovernorChanged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"TallyCallbackRetried\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"},{\"internalType\":\"uint32\",\"name\":\"closesAt\",\"type\":\"uint32\"},{\"internalType\":\"uint24\",\"name\":\"minBallots\",\"type\":\"uint24\"},{\"internalType\":\"uint8\",\"name\":\"choices\",\"type\":\"uint8\"},{\"internalType\":\"bool\",\"name\":\"weighted\",\"type\":\"bool\"},{\"internalType\":\"uint24\",\"name\":\"callbackGas\",\"type\":\"uint24\"}],\"indexed\":false,\"internalType\":\"structTallySettings\",\"name\":\"settings\",\"type\":\"tuple\"}],\"name\":\"TallyCreated\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"TallyEnded\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":false,\"internalType\":\"address\",\"name\":\"treasury\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint96\",\"name\":\"feeRate\",\"type\":\"uint96\"}],\"name\":\"TallyFeeChanged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"}],\"name\":\"TallyKeyActivated\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"}],\"name\":\"TallyKeyRetired\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"ceremony\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"address\",\"name\":\"proposer\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"bytes\",\"name\":\"key\",\"type\":\"bytes\"},{\"indexed\":false,\"internalType\":\"uint64\",\"name\":\"activatableAt\",\"type\":\"uint64\"}],\"name\":\"TallyKeyStaged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":false,\"internalType\":\"uint32\",\"name\":\"pointGas\",\"type\":\"uint32\"},{\"indexed\":false,\"internalType\":\"uint24\",\"name\":\"leastBallots\",\"type\":\"uint24\"},{\"indexed\":false,\"internalType\":\"uint32\",\"name\":\"longest\",\"type\":\"uint32\"}],\"name\":\"TallyLimitsChanged\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"total\",\"type\":\"uint256\"},{\"indexed\":false,\"internalType\":\"bool\",\"name\":\"callbackSucceeded\",\"type\":\"bool\"}],\"name\":\"TallyOpened\",\"type\":\"event\"},{\"anonymous\":false,\"inputs\":[{\"indexed\":true,\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"},{\"indexed\":false,\"internalType\":\"uint256\",\"name\":\"amount\",\"type\":\"uint256\"}],\"name\":\"Withdrawn\",\"type\":\"event\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"}],\"name\":\"activateKey\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"cancel\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"internalType\":\"uint256\",\"name\":\"seat\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"weight\",\"type\":\"uint256\"},{\"internalType\":\"bytes\",\"name\":\"ballot\",\"type\":\"bytes\"}],\"name\":\"cast\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"},{\"internalType\":\"uint32\",\"name\":\"closesAt\",\"type\":\"uint32\"},{\"internalType\":\"uint24\",\"name\":\"minBallots\",\"type\":\"uint24\"},{\"internalType\":\"uint8\",\"name\":\"choices\",\"type\":\"uint8\"},{\"internalType\":\"bool\",\"name\":\"weighted\",\"type\":\"bool\"},{\"internalType\":\"uint24\",\"name\":\"callbackGas\",\"type\":\"uint24\"}],\"internalType\":\"structTallySettings\",\"name\":\"settings\",\"type\":\"tuple\"},{\"internalType\":\"address\",\"name\":\"refundTo\",\"type\":\"address\"}],\"name\":\"create\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"stateMutability\":\"payable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"creditOf\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"amount\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"delay\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"end\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"name\":\"executableAt\",\"outputs\":[{\"internalType\":\"uint64\",\"name\":\"\",\"type\":\"uint64\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"action\",\"type\":\"bytes\"}],\"name\":\"execute\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint24\",\"name\":\"callbackGas\",\"type\":\"uint24\"}],\"name\":\"feeOf\",\"outputs\":[{\"internalType\":\"uint256\",\"name\":\"\",\"type\":\"uint256\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"feeRate\",\"outputs\":[{\"internalType\":\"uint96\",\"name\":\"\",\"type\":\"uint96\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"governor\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"salt\",\"type\":\"bytes32\"},{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"},{\"internalType\":\"uint32\",\"name\":\"closesAt\",\"type\":\"uint32\"},{\"internalType\":\"uint24\",\"name\":\"minBallots\",\"type\":\"uint24\"},{\"internalType\":\"uint8\",\"name\":\"choices\",\"type\":\"uint8\"},{\"internalType\":\"bool\",\"name\":\"weighted\",\"type\":\"bool\"},{\"internalType\":\"uint24\",\"name\":\"callbackGas\",\"type\":\"uint24\"}],\"internalType\":\"structTallySettings\",\"name\":\"settings\",\"type\":\"tuple\"}],\"name\":\"idOf\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"}],\"name\":\"keyOf\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"point\",\"type\":\"address\"},{\"internalType\":\"enumKeyStatus\",\"name\":\"status\",\"type\":\"uint8\"},{\"internalType\":\"uint64\",\"name\":\"activatableAt\",\"type\":\"uint64\"},{\"internalType\":\"address\",\"name\":\"proposer\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"ceremony\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"previous\",\"type\":\"bytes32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"keys\",\"outputs\":[{\"components\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"key\",\"type\":\"bytes\"},{\"internalType\":\"enumKeyStatus\",\"name\":\"status\",\"type\":\"uint8\"},{\"internalType\":\"uint64\",\"name\":\"activatableAt\",\"type\":\"uint64\"},{\"internalType\":\"bytes32\",\"name\":\"ceremony\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"proposer\",\"type\":\"address\"}],\"internalType\":\"structTallyKeys.StagedKey[]\",\"name\":\"all\",\"type\":\"tuple[]\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"leastBallots\",\"outputs\":[{\"internalType\":\"uint24\",\"name\":\"\",\"type\":\"uint24\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"longest\",\"outputs\":[{\"internalType\":\"uint32\",\"name\":\"\",\"type\":\"uint32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"},{\"internalType\":\"uint256\",\"name\":\"total\",\"type\":\"uint256\"},{\"internalType\":\"bytes\",\"name\":\"proof\",\"type\":\"bytes\"}],\"name\":\"open\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"pointGas\",\"outputs\":[{\"internalType\":\"uint32\",\"name\":\"\",\"type\":\"uint32\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"progressOf\",\"outputs\":[{\"internalType\":\"enumTallyState\",\"name\":\"state\",\"type\":\"uint8\"},{\"internalType\":\"uint256\",\"name\":\"ballots\",\"type\":\"uint256\"},{\"internalType\":\"uint256\",\"name\":\"weight\",\"type\":\"uint256\"},{\"internalType\":\"uint256[]\",\"name\":\"counts\",\"type\":\"uint256[]\"},{\"internalType\":\"bool\",\"name\":\"delivered\",\"type\":\"bool\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"registry\",\"outputs\":[{\"internalType\":\"contractIKMSRegistry\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyHash\",\"type\":\"bytes32\"}],\"name\":\"retireKey\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"retryCallback\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes\",\"name\":\"action\",\"type\":\"bytes\"}],\"name\":\"schedule\",\"outputs\":[{\"internalType\":\"bytes32\",\"name\":\"change\",\"type\":\"bytes32\"}],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"treasury_\",\"type\":\"address\"},{\"internalType\":\"uint96\",\"name\":\"feeRate_\",\"type\":\"uint96\"}],\"name\":\"setFee\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"governor_\",\"type\":\"address\"}],\"name\":\"setGovernor\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"uint32\",\"name\":\"pointGas_\",\"type\":\"uint32\"},{\"internalType\":\"uint24\",\"name\":\"leastBallots_\",\"type\":\"uint24\"},{\"internalType\":\"uint32\",\"name\":\"longest_\",\"type\":\"uint32\"}],\"name\":\"setLimits\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"bytes32\",\"name\":\"keyId\",\"type\":\"bytes32\"},{\"internalType\":\"bytes\",\"name\":\"key\",\"type\":\"bytes\"},{\"internalType\":\"bytes32\",\"name\":\"ceremony\",\"type\":\"bytes32\"},{\"internalType\":\"address\",\"name\":\"proposer\",\"type\":\"address\"}],\"name\":\"stageKey\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"app\",\"type\":\"address\"},{\"internalType\":\"bytes32\",\"name\":\"tally\",\"type\":\"bytes32\"}],\"name\":\"sumOf\",\"outputs\":[{\"internalType\":\"bytes\",\"name\":\"sum\",\"type\":\"bytes\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"treasury\",\"outputs\":[{\"internalType\":\"address\",\"name\":\"\",\"type\":\"address\"}],\"stateMutability\":\"view\",\"type\":\"function\"},{\"inputs\":[{\"internalType\":\"address\",\"name\":\"account\",\"type\":\"address\"}],\"name\":\"withdraw\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"},{\"inputs\":[],\"name\":\"withdrawFees\",\"outputs\":[],\"stateMutability\":\"nonpayable\",\"type\":\"function\"}]",
	ID:  "TallyContract",
	Bin: "0x60c0604052346102f05761554c60a0813803918261001c816102f4565b9384928339810103126102f05780516001600160a01b03811681036102f0576100476020830161032d565b604083015190916001600160401b03821682036102f057608061006c6060860161032d565b9401516001600160601b038116939092908484036102f0576001600160a01b031690811561029a576080525f80546001600160a01b031916821790556040519081527f5ffbefd23f1844198adf645535c8dce8d9f3f2f9f5e917bf4e3aa8fc90299a9090602090a1600380546001600160581b0319166976a700000005000036b017905560a0908152926100ff846102f4565b608081526020810190601f19860190813684376f17f1d3a73197d7942695638c4fa9ac0f83527fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb60408201526f08b3f481e3aaa0f1a09e30ed741d8ae460608201527ffcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e16080820152519060808214918215926102cc575b50506102a95784608060405161012081016040528184825e600182820152828101928391600c6136b0fa60803d1416156102b85760808091209120036102a9576001600160a01b0316801561029a5790831b6001600160a01b03191681176004556040805191825260208201929092527fa7b4244bc76ed7096a0e9f0b90bd6b5ed0d8ad31cf5475987580980b5afa32c49190a17f9edbb2ab8fa85370202f5972b5da88084ccf7b9735e083bf25071086b9e2eda260606040516136b08152600560208201526276a7006040820152a160405161520a91826103428339608051828181610349015281816120150152612878015251818181611e1d01526127590152f35b6349acd00960e01b5f5260045ffd5b6308095f6f60e01b5f5260045ffd5b6339a7e32d60e21b5f52600c60045260245ffd5b832091506102d9876102f4565b608081526020810191368337519020145f80610196565b5f80fd5b6040519190601f01601f191682016001600160401b0381118382101761031957604052565b634e487b7160e01b5f52604160045260245ffd5b51906001600160a01b03821682036102f05756fe6102406040526004361015610012575f80fd5b5f610100525f3560e01c80630729d01a146143005780630948de59146141e057806309c5eabe14613fc55780630c340a2414613f75578063117b562d14613e685780632fe576371461333e578063307540f614612fc15780633f8adf3014612e8b578063476343ee14612dfb57806351cff8d914612d7357806361d027b314612d1f57806362afa3f414612b4d578063669829e61461298c57806367e502331461289c5780636a42b8f814612837578063746d5619146127e6578063758072501461277d5780637b1039991461270c5780637e93968d14611c965780637f47e83a14611c3e578063978bbdb914611bfd57806399704c4d14611a8157806399f89a4b14611a3d578063a533a42b1461124a578063a87f915f14611205578063b4384a64146108a8578063c42cf53514610792578063c4d252f514610621578063c7cc007a14610534578063d0faf423146104ed578063db26e34d146102545763df78bce21461017f575f80fd5b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d576004356101005152600560205260e060406101005120805460ff8160a01c169173ffffffffffffffffffffffffffffffffffffffff60018201541660028201549067ffffffffffffffff60046003850154940154946040519673ffffffffffffffffffffffffffffffffffffffff82168852610229816144aa565b602088015260a81c1660408601526060850152608084015260a083015260c0820152f35b6101005180fd5b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5760043567ffffffffffffffff811161024d576102a390369060040161447c565b9073ffffffffffffffffffffffffffffffffffffffff61010051541633036104bb576102fd81357fffffffff0000000000000000000000000000000000000000000000000000000081169060048510610487575b50614e20565b8015159081610412575b506103e4576020917fb471ec8bc9568dd2bf446b836703bd9021ffe9dfd770cdee5f089a49ac1426be61033b368385614665565b8481519101209283926103787f000000000000000000000000000000000000000000000000000000000000000067ffffffffffffffff421661484d565b8461010051526001875267ffffffffffffffff60406101005120911690817fffffffffffffffffffffffffffffffffffffffffffffffff00000000000000008254161790556103d460405193849360408552604085019161486f565b90878301520390a2604051908152f35b7f22222199000000000000000000000000000000000000000000000000000000006101005152600461010051fd5b90507f07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff811681036104545760051b600401806004116104545782141583610307565b7f4e487b710000000000000000000000000000000000000000000000000000000061010051526011600452602461010051fd5b7fffffffff000000000000000000000000000000000000000000000000000000008092508560040360031b1b1616846102f7565b7f35ed847100000000000000000000000000000000000000000000000000000000610100515233600452602461010051fd5b3461024d57610100517ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57602063ffffffff60035460381c16604051908152f35b3461024d576101007ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5761056c614459565b60c07fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffbc36011261024d57602090610100515060405173ffffffffffffffffffffffffffffffffffffffff838201927f2834e373bb91bfbabea74585a2951d10187c66f73481b66646e14e00b5d87480845246604084015230606084015216608082015260243560a082015261060560c082016044614901565b6101608152610616610180826145ea565b519020604051908152f35b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5760043573ffffffffffffffffffffffffffffffffffffffff61010051541633036104bb57806101005152600160205267ffffffffffffffff604061010051205416158061076e575b61073d578061010051526001602052604061010051207fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000081541690558061010051526002602052604061010051207fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000081541690557fef2393afd41f32c607a123de95d703349edd33ea1d86af21535ea8040ec7d9846101005161010051a26101005180f35b7fb434d851000000000000000000000000000000000000000000000000000000006101005152600452602461010051fd5b50806101005152600260205267ffffffffffffffff60406101005120541615610698565b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d576107c9614459565b30330361087a5773ffffffffffffffffffffffffffffffffffffffff16801561084c576020817f5ffbefd23f1844198adf645535c8dce8d9f3f2f9f5e917bf4e3aa8fc90299a90927fffffffffffffffffffffffff0000000000000000000000000000000000000000610100515416176101005155604051908152a16101005180f35b7f49acd009000000000000000000000000000000000000000000000000000000006101005152600461010051fd5b7f858770ca000000000000000000000000000000000000000000000000000000006101005152600461010051fd5b3461024d5760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d576108df614459565b60c05260643567ffffffffffffffff811161024d5761090290369060040161447c565b9061090b614d09565b73ffffffffffffffffffffffffffffffffffffffff60c05116610100515260076020526040610100512060243561010051526020526040610100512060e05261095860e051602435614979565b156111d157604051608052610180608051016040526109b8608051600260e0510160026060916fffffffffffffffffffffffffffffffff81546001830154908060801c87528160801c9060801b1760208701521660408501520154910152565b60808051016080511161045457610a126080805101600560e0510160026060916fffffffffffffffffffffffffffffffff81546001830154908060801c87528160801c9060801b1760208701521660408501520154910152565b6080600173ffffffffffffffffffffffffffffffffffffffff60e0515416610a3a8351614585565b903c60405160208101907fc18cc0d686e323b8a62883f702a02f61c4cd8c950a051138efdcd04931e2901c8252602435604082015260408152610a7e6060826145ea565b51902060443560281c15928315936111c8575b83156111ba575b8315610c8b575b505050610c5d57600160e0510160026c010000000000000000000000007fffffffffffffffffffffffffffffffffffffff000000000000ffffffffffff0083546101005150610100515016176bffffffffff0000000000000060443560381b1617178155600860e051015460a01c600354906fffffffffffffffffffffffffffffffff8260581c16016fffffffffffffffffffffffffffffffff8111610454577affffffffffffffffffffffffffffffff00000000000000000000007fffffffffff00000000000000000000000000000000ffffffffffffffffffffff9160581b1691161760035562ffffff815460201c16610b9f60e051602435614d7d565b90610ba981614fcf565b6101005191610100519160208251920190610100519060c05190f1159081610c31575b506040519060443582521560208201527f2bd33b127567a7fcc830e6d95d624e71325aad66264ad95bbb209706e9814d79604060243592a2610100517f9b779b17422d0df92223018b32b4d1fa46e071723d6817e2486d003becc55f005d6101005180f35b7fffffffffffffffffffffffffffffffffffffff00ffffffffffffffffffffffff815416905581610bcc565b7f865aa0d8000000000000000000000000000000000000000000000000000000006101005152600461010051fd5b9091925063ffffffff6003541690610240810460051b7f07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff61024083041661024083040361045457610cdc8183614594565b94602086018611610454576040805196870160200190528590610cff8483614594565b958460405192610320840160405284378152610100608051602083015e61010051906101208101915b6102408604811061118f575050506020907f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001928601604435815203018520069360a052610240810460021b937f3fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff610240830416610240830403610454576003850185116104545760a060038601029060038601820460a014600387011517156104545760808201821161045457608060405192830101604052610dea82614576565b610100519096604435969194909185918491835b61024083048510610ea4575050505050610e19608051614585565b917f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000103937f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001851161045457610e768895600394610e8f9987614ef8565b6080610e8185614567565b818051825e01520190614f8a565b60808051810181902091201415818080610a9f565b91939a7f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000160a09b9294999b51510698602060a051018060a051116104545751928d7f07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff81160361045457610f1a8e60051b87614594565b519461115c577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001908185818c86090990089b7f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000018086818c86090981031161045457604060a0510160a05111610454576080604060a05101845e7f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000018086818c8609098103818d8c0908608084015260a051610fd690604001614585565b7f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001808b8509810311610454577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000018a818181966080839660a08b015e8282820983036101208a01520909948509900898610100515060c060a05101604060a0510111610454577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000180858509810311610454577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000190816101005195608060c060a0510161014087015e8509820390086101c08281019190915260a0519081019190604001821061045457827f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001037f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000018111610454576080610280936101e084015e610260820152019a61024060a051018060a051116104545760a0526001019390929091610dfe565b7f4e487b710000000000000000000000000000000000000000000000000000000061010051526012600452602461010051fd5b600191929350610200604061024083028b0101855e61032083208160051b8901520190879291610d28565b610240810615159350610a98565b80159350610a91565b7fe1e47386000000000000000000000000000000000000000000000000000000006101005152602435600452602461010051fd5b3461024d57610100517ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57602062ffffff600354821c16604051908152f35b6101007ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5760043560c07fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffdc36011261024d5760e43573ffffffffffffffffffffffffffffffffffffffff81169081900361024d5760035463ffffffff6112d46148de565b1642811190811591611a21575b506119c35762ffffff9060201c1662ffffff6112fb6148ad565b161080156119ab575b61194d57600260ff6113146148f1565b16108015611939575b6118db5762ffffff61132d6148bf565b161580156118c3575b61186557602435908161010051526005602052604061010051205460ff8160a01c166101005150610100515061136b816144aa565b60028103611827575073ffffffffffffffffffffffffffffffffffffffff1691610100515060405160208101907f2834e373bb91bfbabea74585a2951d10187c66f73481b66646e14e00b5d8748082524660408201523060608201523360808201528560a08201526113e160c082016024614901565b61016081526113f2610180826145ea565b519020923361010051526007602052604061010051208461010051526020526040610100512090600182019360ff85541661010051506101005150611436816144aa565b6117f55761144a6114456148bf565b61479d565b8034106117c0573461172e575b50507fffffffff000000000000000000000000000000000000000000000000000000006114826148de565b60e01b167c1fe00000000000000000000000000000000000000000000000000000006114ac6148f1565b60dd1b161760a435928315159586850361024d5761166f94600593859115611708577bffffffffffffffffffffffffffffffffffffffffffffffffffffffff7b100000000000000000000000000000000000000000000000000000005b161717825560016115186148ad565b82547fffffffffffffffffffffffffffffffffffffffffffffffffffffffff000000001660089190911b63ffffff0016171781556115546148bf565b7fffffffffffffffffffffffffffffffffffffffffffffffffff000000ffffffff66ffffff0000000083549260201b1691161790556080600160405180958382016040526116138260607ffcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1916f17f1d3a73197d7942695638c4fa9ac0f81527fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb60208201526f08b3f481e3aaa0f1a09e30ed741d8ae460408201520152565b60208201518251608090811b82821c176002880155604084015191901b176003860155606082015160048601553c0190606060029160208101518060801c825160801b17855560408201519060801b1760018501550151910155565b604051938452602084015260443563ffffffff81169081900361024d57604084015260643562ffffff81169081900361024d57606084015260843560ff811680910361024d57608084015260a083015260c43562ffffff8116929083900361024d5760209260c0820152817f80fbf136b26c028bbe96143ccd60aed9fce00e90ca652311d67410f4598c51e160e03393a3604051908152f35b7bffffffffffffffffffffffffffffffffffffffffffffffffffffffff61010051611509565b81156117925760a081901b7fffffffffffffffffffffffff0000000000000000000000000000000000000000168217600885015561176c90346148d1565b906101005152600660205261178960406101005120918254614594565b90558680611457565b7f1573aa6c000000000000000000000000000000000000000000000000000000006101005152600461010051fd5b7fdf6ad79f00000000000000000000000000000000000000000000000000000000610100515234600452602452604461010051fd5b857f1524d02c000000000000000000000000000000000000000000000000000000006101005152600452602461010051fd5b837f3d7004ce00000000000000000000000000000000000000000000000000000000610100515260045261185a816144aa565b602452604461010051fd5b60646040517f70414bbf00000000000000000000000000000000000000000000000000000000815260206004820152600b60248201527f63616c6c6261636b4761730000000000000000000000000000000000000000006044820152fd5b50624c4b4062ffffff6118d46148bf565b1611611336565b60646040517f70414bbf00000000000000000000000000000000000000000000000000000000815260206004820152600760248201527f63686f69636573000000000000000000000000000000000000000000000000006044820152fd5b50600660ff6119466148f1565b161161131d565b60646040517f70414bbf00000000000000000000000000000000000000000000000000000000815260206004820152600a60248201527f6d696e42616c6c6f7473000000000000000000000000000000000000000000006044820152fd5b50620fffff62ffffff6119bc6148ad565b1611611304565b60646040517f70414bbf00000000000000000000000000000000000000000000000000000000815260206004820152600860248201527f636c6f73657341740000000000000000000000000000000000000000000000006044820152fd5b9050611a3663ffffffff8360381c1642614594565b10846112e1565b3461024d57610100517ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57602063ffffffff60035416604051908152f35b3461024d5760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5773ffffffffffffffffffffffffffffffffffffffff611acd614459565b1661010051526007602052604061010051206024356101005152602052604061010051206101005150611b0161010061462b565b611b0e60405191826145ea565b6101008152611b1e61010061462b565b917fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0602083019301368437611b90836002830160026060916fffffffffffffffffffffffffffffffff81546001830154908060801c87528160801c9060801b1760208701521660408501520154910152565b60a0820180931161045457611bf9926005611be5920160026060916fffffffffffffffffffffffffffffffff81546001830154908060801c87528160801c9060801b1760208701521660408501520154910152565b604051918291602083526020830190614514565b0390f35b3461024d57610100517ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57602060045460a01c604051908152f35b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5760043561010051526001602052602067ffffffffffffffff604061010051205416604051908152f35b3461024d5760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5760043560243567ffffffffffffffff811161024d57611ce890369060040161447c565b60643573ffffffffffffffffffffffffffffffffffffffff81169360443593929185900361024d5773ffffffffffffffffffffffffffffffffffffffff61010051541633036104bb57611d3c368385614665565b602081519101209261010051610100515260056020526004604061010051200154918280935b61269357508515158061268b575b61084c57611d7f368584614665565b8051608081149081159161265e575b506125fd5760200160a0608060405161012081016040528184825e600182820152828101928391600c63ffffffff60035416fa60803d14161561262b5760808091209120036125fd57604051957f307540f6000000000000000000000000000000000000000000000000000000008752610100518760048173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000165afa9687156125ef57610100519761237e575b506101005160a098949660809590915b89518110156120095784611e74828c614789565b515114611fd757611f8e888888611f898f8f6020611f33610120611f268b8495611ea160405198896145ea565b608088528588019a368c376f17f1d3a73197d7942695638c4fa9ac0f8b527fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb60208c01526f08b3f481e3aaa0f1a09e30ed741d8ae460408c01527ffcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e160608c0152614789565b510151955a983691614665565b946040519687945180918487015e840190828201610100518152815193849201905e0101610100518152037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018452836145ea565b61505b565b611f9a57600101611e60565b611fa4908a614789565b51517f2bfaa613000000000000000000000000000000000000000000000000000000006101005152600452602461010051fd5b847f9297905f000000000000000000000000000000000000000000000000000000006101005152600452602461010051fd5b5090848785938a6120447f000000000000000000000000000000000000000000000000000000000000000067ffffffffffffffff421661484d565b90612050368587614665565b805160018101809111610454576020612138602b73ffffffffffffffffffffffffffffffffffffffff946040519384917fffff000000000000000000000000000000000000000000000000000000000000828401977f6100000000000000000000000000000000000000000000000000000000000000895260f01b1660218401527f80600a5f395ff30000000000000000000000000000000000000000000000000060238401528051918291018484015e8101610100518382015203017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018352826145ea565b519061010051f016948515612350577f18a951dd4d6c2048f6f08a71c2c894ec4dbc4c643a7479feabf78bad14ff7fef956004612340936040519261217c846145a1565b83528a8c73ffffffffffffffffffffffffffffffffffffffff8c60208701996101005150610100515060018b5267ffffffffffffffff6040890191169a8b825260608901928d845260808a0195865260a08a0196875260c08a01978852610100515260056020528380604061010051209a5116167fffffffffffffffffffffffff00000000000000000000000000000000000000008a541617895551612221816144aa565b61222a816144aa565b7fffffffffffffffffffffff00ffffffffffffffffffffffffffffffffffffffff74ff00000000000000000000000000000000000000008a549260a01b169116178855517fffffff0000000000000000ffffffffffffffffffffffffffffffffffffffffff7cffffffffffffffff00000000000000000000000000000000000000000089549260a81b169116178755511673ffffffffffffffffffffffffffffffffffffffff6001870191167fffffffffffffffffffffffff0000000000000000000000000000000000000000825416179055516002850155516003840155519101556101005161010051526005602052866004604061010051200155604051948594855260606020860152606085019161486f565b9060408301520390a46101005180f35b7fee05551b000000000000000000000000000000000000000000000000000000006101005152600461010051fd5b9096503d8061010051833e61239381836145ea565b81019060208183031261024d5780519067ffffffffffffffff821161024d57019080601f8301121561024d578151916123cb8361470c565b926123d960405194856145ea565b80845260208085019160051b8301019183831161024d5760208101915b8383106124095750505050509588611e50565b825167ffffffffffffffff811161024d578201906101807fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0838803011261024d5760405190610180820182811067ffffffffffffffff8211176125bc5760405260208301518252604083015163ffffffff8116810361024d5760208301526060830151600481101561024d576040830152608083015167ffffffffffffffff8116810361024d5760608301526124c160a084016147c4565b608083015260c08301516fffffffffffffffffffffffffffffffff8116810361024d5760a083015260e083015160c083015261250061010084016147c4565b60e083015261012083015167ffffffffffffffff811161024d57876020612529928601016147e5565b61010083015261014083015167ffffffffffffffff811161024d57876020612553928601016147e5565b61012083015261016083015167ffffffffffffffff811161024d5787602061257d928601016147e5565b6101408301526101808301519167ffffffffffffffff831161024d576125ab886020809695819601016147e5565b6101608201528152019201916123f6565b7f4e487b710000000000000000000000000000000000000000000000000000000061010051526041600452602461010051fd5b6040513d61010051823e3d90fd5b7f08095f6f000000000000000000000000000000000000000000000000000000006101005152600461010051fd5b7fe69f8cb4000000000000000000000000000000000000000000000000000000006101005152600c600452602461010051fd5b9050602082012060405161267360a0826145ea565b60808082526020820191903683375190201489611d8e565b508615611d70565b85811480156126ee575b6126bc5761010051526005602052600460406101005120015480611d62565b507f9297905f000000000000000000000000000000000000000000000000000000006101005152600452602461010051fd5b5080610100515260056020528160036040610100512001541461269d565b3461024d57610100517ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57602060405173ffffffffffffffffffffffffffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5773ffffffffffffffffffffffffffffffffffffffff6127c9614459565b166101005152600660205260206040610100512054604051908152f35b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5760043562ffffff8116810361024d5761282f60209161479d565b604051908152f35b3461024d57610100517ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57602060405167ffffffffffffffff7f0000000000000000000000000000000000000000000000000000000000000000168152f35b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5760043530330361087a57610100805182905260056020525160409020805460a081901c60ff166128fa816144aa565b600281141580612978575b6118275750610100517fffffffffffffffffffffff00ffffffffffffffffffffffffffffffffffffffff9190911674030000000000000000000000000000000000000000179091557f0b509869e49cfa551d857eda3ee6cf3eac3ef9bdb96d82b4c648bd689ad814f19080a26101005180f35b50612982816144aa565b6001811415612905565b3461024d5760607ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5760043563ffffffff81169081900361024d5760243562ffffff81169182820361024d576044359263ffffffff84169081850361024d5730330361087a576136b08310612aef5760028110612a91578260609466ffffff000000007f9edbb2ab8fa85370202f5972b5da88084ccf7b9735e083bf25071086b9e2eda2977fffffffffffffffffffffffffffffffffffffffffff00000000000000000000006affffffff000000000000006003549260381b169116179160201b16171760035560405192835260208301526040820152a16101005180f35b60646040517f70414bbf00000000000000000000000000000000000000000000000000000000815260206004820152600c60248201527f6c6561737442616c6c6f747300000000000000000000000000000000000000006044820152fd5b60646040517f70414bbf00000000000000000000000000000000000000000000000000000000815260206004820152600860248201527f706f696e744761730000000000000000000000000000000000000000000000006044820152fd5b3461024d5760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57612b84614459565b60243590612b90614d09565b610100805173ffffffffffffffffffffffffffffffffffffffff831690526007602090815281516040808220918690529152905120600181018054909291600260ff8316612bdd816144aa565b14801590612d12575b612ce057612c5b62ffffff916c010000000000000000000000007fffffffffffffffffffffffffffffffffffffff00ffffffffffffffffffffffff612c65951617809655867fa3a8d82d9a86a2f006ab390e6a93b4f034478faf7dbd76ecbde16d3f962805546101005161010051a286614d7d565b9360201c16614fcf565b610100519161010051916020825192019061010051905af115612caf57610100517f9b779b17422d0df92223018b32b4d1fa46e071723d6817e2486d003becc55f005d6101005180f35b7fcbce828b000000000000000000000000000000000000000000000000000000006101005152600452602461010051fd5b847f7bf048e2000000000000000000000000000000000000000000000000000000006101005152600452602461010051fd5b5060ff8260601c16612be6565b3461024d57610100517ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57602073ffffffffffffffffffffffffffffffffffffffff60045416604051908152f35b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57612df4612dad614459565b73ffffffffffffffffffffffffffffffffffffffff811690816101005152600660205260406101005120549161010051526006602052610100516040610100512055614c3a565b6101005180f35b3461024d57610100517ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d57612df46fffffffffffffffffffffffffffffffff6003547fffffffffff00000000000000000000000000000000ffffffffffffffffffffff811660035560581c1673ffffffffffffffffffffffffffffffffffffffff60045416614c3a565b3461024d5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d5760043573ffffffffffffffffffffffffffffffffffffffff61010051541633036104bb57610100805182905260056020525160409020805460a081901c60ff16612f03816144aa565b60018103611827575067ffffffffffffffff8160a81c16804210612f905750610100517fffffffffffffffffffffff00ffffffffffffffffffffffffffffffffffffffff9190911674020000000000000000000000000000000000000000179091557fd337f1d0550dd78dcae879251624fa5ebc5a4c82b6907f8bbc2a83530f5a62229080a26101005180f35b7f740d3022000000000000000000000000000000000000000000000000000000006101005152600452602461010051fd5b3461024d57610100517ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc36011261024d576101008051808052600560205290516040902060040154805b6132f757506130198161470c565b9061302760405192836145ea565b8082527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe06130548261470c565b01610100515b8181106132a357505061010051610100515260056020526004604061010051200154805b61317657826040518091602082016020835281518091526040830190602060408260051b86010193019161010051905b8282106130bd57505050500390f35b91936020817fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc0600194969883940301855287519081518152828201518382015260c073ffffffffffffffffffffffffffffffffffffffff8161312e604086015160e0604087015260e0860190614514565b94606081015161313d816144aa565b606086015267ffffffffffffffff608082015116608086015260a081015160a086015201511691015296019201920185949391926130ae565b61010080518290526005602052516040902080549261327191613199608061462b565b906131a760405192836145ea565b60808252608060016131b88261462b565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe060208601910136823773ffffffffffffffffffffffffffffffffffffffff89163c67ffffffffffffffff60038201549660ff8160a01c1673ffffffffffffffffffffffffffffffffffffffff6001600286015495015416946040519961323e8b6145a1565b8a528860208b015260408a0152613254816144aa565b606089015260a81c16608087015260a086015260c0850152614724565b9161327c8385614789565b526132878284614789565b506101005152600560205260046040610100512001548061307e565b6020906040516132b2816145a1565b6101005181526101005183820152606060408201526101005160608201526101005160808201526101005160a08201526101005160c08201528282870101520161305a565b907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff811461045457600101906101005152600560205260046040610100512001548061300b565b346137ac5760807ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126137ac5760643567ffffffffffffffff81116137ac5761338d90369060040161447c565b335f52600760205260405f206004355f5260205260405f2080548060e01c421015613e3a5760078160dd1c168060010190816001116137d8576133cf826146ca565b8360dc1c90600e8216610200525f610100527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff6102005101906102005182116137d8577f07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff821682036137d8576134489160051b90614594565b86036137b057620fffff8460c81c169060443515908115613e18575b50613dea5760443560281c1590811591613dc0575b8115613db3575b50613d85576134b060443560a01b7901000000000000000000000000000000000000000000000000001784614594565b8455600984019260243560081c93845f528060205260405f20549160ff6024351692600181851c16613d57576001608094819473ffffffffffffffffffffffffffffffffffffffff995f526020521b1760405f2055604051958691848301604052163c60405160208101907f503ecc9bbb162c361c6f38898b5801c8486a37c59e97894a579874dd8068d26282526004356040820152602435606082015260443560808201526080815261356560a0826145ea565b5190209061358861357582614b38565b9363ffffffff600354166101e0526146ca565b93866040016040116137d8576040516101a052866101a051016040810160405260206101a051016101a051116137d8576020936101a051528789856101a05101378584016101a0512093849101527f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001806020878a03016020886101a051010120069306936003610200510161020051116137d8576102005160030160a08181029691801590880490911417156137d8576080860186116137d85760806040519687010160405261028086018087116137d857610120526001610140525f610220525f610220525f935f955f9882805f610180525b6138055750505050505090613695916102205185614ef8565b60806136a083614567565b8160206101a05101825e01526136b581614576565b9060a06101a05101928360206101a05101116137d85760808381866136ee965e01526101e0519061012051906003610200510190614f8a565b60806136ff60206101a05101614585565b2060806101205120036137b057600561372b9261372560206101a0510160028301614b6e565b01614b6e565b610100116137ac5761373e61010061462b565b61374b60405191826145ea565b61010081526020810191366101008201116137ac576101009083375f6101208201525190206040519060443582526020820152602435907f341b70d91b0ea6b26c4bbb3d93997da0d41e1f4294f277c5e1414a35613310d1604060043592a3005b5f80fd5b7fe8c769c1000000000000000000000000000000000000000000000000000000005f5260045ffd5b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601160045260245ffd5b613812909a97989a614724565b998a600101806001116137d85761382b613837916146ca565b60206101a05101614594565b906138488360206101a05101614594565b857fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8101116137d85761389d8d7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8801614594565b907f07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff821682036137d8576138d49160051b90614594565b516101c052856101605260018c613ba9575b61018051613b7c577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000019081806101c05183096102205108610220526101605190097f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001037f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000181116137d8577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000019108987f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000184610140510961014052608082018092116137d857610140517f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001037f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000181116137d85760807f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000193610120515e608061012051015260a0610120510161012052816101c05161014051099008967f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000016101605161014051097f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001037f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000181116137d8577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001915f61018052089980801561367c577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff018181116137d8577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001808392613b5d604435918b6146f9565b1b81610160516101405109095f6101805261022051086102205261367c565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52601260045260245ffd5b5094613bbb8360206101a05101614594565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8d018d81116137d8577f07ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff811681036137d8577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000191613c3d9160051b90614594565b510661016052610160517f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001037f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000181116137d85761018051613b7c577f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000019108945f610180527f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff000000018461014051098061014052807f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001037f73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff0000000181116137d857608084610120515e608061012051015260a06101205101610120526138e6565b7fd2f95b32000000000000000000000000000000000000000000000000000000005f5260243560045260245ffd5b7fca447be5000000000000000000000000000000000000000000000000000000005f5260043560045260245ffd5b620fffff91501487613480565b9050613dd860443564ffffffffff8660a01c16614594565b613de183614b38565b1c151590613479565b7f7e65fb69000000000000000000000000000000000000000000000000000000005f5260443560045260245ffd5b60443560011415915081613e2e575b5088613464565b60019150161588613e27565b7f14a99dca000000000000000000000000000000000000000000000000000000005f5260043560045260245ffd5b346137ac5760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126137ac57613e9f614459565b606073ffffffffffffffffffffffffffffffffffffffff5f92165f52600760205260405f206024355f5260205260405f20600181549101549260ff841692620fffff8360c81c169464ffffffffff8460a01c1693613efc866144aa565b60028614613f44575b5050613f3891926040519585613f1b88976144aa565b86526020860152604085015260a0606085015260a08401906144e1565b90151560808301520390f35b613f38935060ff9192506007613f699160dd1c168564ffffffffff8560381c16614a1c565b9160601c169186613f05565b346137ac575f7ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126137ac57602073ffffffffffffffffffffffffffffffffffffffff5f5416604051908152f35b346137ac5760207ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126137ac5760043567ffffffffffffffff81116137ac5761401490369060040161447c565b73ffffffffffffffffffffffffffffffffffffffff5f541633036141b45761403d368284614665565b6020815191012091825f52600160205267ffffffffffffffff60405f2054169283156141895783421061415d5767ffffffffffffffff61407c8561482b565b16421161411f57825f92839283526001602052604083207fffffffffffffffffffffffffffffffffffffffffffffffff000000000000000081541690558160405192839283378101838152039082305af16140d561469b565b90156140dd57005b61411b906040519182917fa2263fb9000000000000000000000000000000000000000000000000000000008352602060048401526024830190614514565b0390fd5b67ffffffffffffffff6141318561482b565b7ffac8639c000000000000000000000000000000000000000000000000000000005f521660045260245ffd5b837ffc02ec4c000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b7fb434d851000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b7f35ed8471000000000000000000000000000000000000000000000000000000005f523360045260245ffd5b346137ac5760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126137ac57614217614459565b6024356bffffffffffffffffffffffff8116918282036137ac573033036142d85773ffffffffffffffffffffffffffffffffffffffff1680156142b0577fa7b4244bc76ed7096a0e9f0b90bd6b5ed0d8ad31cf5475987580980b5afa32c492817fffffffffffffffffffffffff000000000000000000000000000000000000000060409460a01b161760045582519182526020820152a1005b7f49acd009000000000000000000000000000000000000000000000000000000005f5260045ffd5b7f858770ca000000000000000000000000000000000000000000000000000000005f5260045ffd5b346137ac5760407ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffc3601126137ac57614337614459565b73ffffffffffffffffffffffffffffffffffffffff60243591165f52600760205260405f20815f5260205260405f206143708183614979565b8061443f575b614413578060016008920160037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0082541617905501548060a01c90816143de575b827f9d36d915a36295245df043e4129a9749f921c5144fffd4ad8ca2141d0b52f2825f80a2005b73ffffffffffffffffffffffffffffffffffffffff165f52600660205261440a60405f20918254614594565b905581806143b7565b507f436b9b25000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b50805460e01c62278d0081018091116137d8574210614376565b6004359073ffffffffffffffffffffffffffffffffffffffff821682036137ac57565b9181601f840112156137ac5782359167ffffffffffffffff83116137ac57602083818601950101116137ac57565b600411156144b457565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52602160045260245ffd5b90602080835192838152019201905f5b8181106144fe5750505090565b82518452602093840193909201916001016144f1565b907fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0601f602080948051918291828752018686015e5f8582860101520116010190565b359062ffffff821682036137ac57565b9061014082018092116137d857565b906101e082018092116137d857565b9061010082018092116137d857565b919082018092116137d857565b60e0810190811067ffffffffffffffff8211176145bd57604052565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52604160045260245ffd5b90601f7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0910116810190811067ffffffffffffffff8211176145bd57604052565b67ffffffffffffffff81116145bd57601f017fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe01660200190565b9291926146718261462b565b9161467f60405193846145ea565b8294818452818301116137ac578281602093845f960137010152565b3d156146c5573d906146ac8261462b565b916146ba60405193846145ea565b82523d5f602084013e565b606090565b908160081b917effffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8116036137d857565b818102929181159184041417156137d857565b67ffffffffffffffff81116145bd5760051b60200190565b80156137d8577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff0190565b80511561475c5760200190565b7f4e487b71000000000000000000000000000000000000000000000000000000005f52603260045260245ffd5b805182101561475c5760209160051b010190565b62ffffff60045460a01c91166206ddd001806206ddd0116137d8576147c1916146f9565b90565b519073ffffffffffffffffffffffffffffffffffffffff821682036137ac57565b81601f820112156137ac578051906147fc8261462b565b9261480a60405194856145ea565b828452602083830101116137ac57815f9260208093018386015e8301015290565b67ffffffffffffffff62093a809116019067ffffffffffffffff82116137d857565b9067ffffffffffffffff8091169116019067ffffffffffffffff82116137d857565b601f82602094937fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe093818652868601375f8582860101520116010190565b60643562ffffff811681036137ac5790565b60c43562ffffff811681036137ac5790565b919082039182116137d857565b60443563ffffffff811681036137ac5790565b60843560ff811681036137ac5790565b80358252602081013563ffffffff811681036137ac5763ffffffff16602083015262ffffff61493260408301614557565b166040830152606081013560ff81168091036137ac57606083015260808101358015158091036137ac5761497360a0809362ffffff93608087015201614557565b16910152565b60018201549160ff831661498c816144aa565b600181036149e4575054908160e01c42106149b95750620fffff62ffffff9160c81c169160081c16111590565b7f436b9b25000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b827f9cdca325000000000000000000000000000000000000000000000000000000005f52600452614a14816144aa565b60245260445ffd5b909291614a288161470c565b614a3560405191826145ea565b8181527fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe0614a628361470c565b013660208301378094614a7483614b38565b90614a7e8361474f565b5260019384821b917fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8301928311955b858110614abe5750505050505050565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff8101908082116137d85783614af58993856146f9565b1c916137d8578460019216614b0a8288614789565b52614b28614b188288614789565b51614b228861474f565b516148d1565b614b318761474f565b5201614aae565b7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff81019081116137d8578015613b7c5760280490565b906080604051916101008301604052614bc1838560026060916fffffffffffffffffffffffffffffffff81546001830154908060801c87528160801c9060801b1760208701521660408501520154910152565b8183015e60808161010081600b5afa60803d141615614c0d57614c0b9190606060029160208101518060801c825160801b17855560408201519060801b1760018501550151910155565b565b7fe69f8cb4000000000000000000000000000000000000000000000000000000005f52600b60045260245ffd5b908015614cc7575f8080809373ffffffffffffffffffffffffffffffffffffffff861695867f7084f5476618d8e60b11ef0d7d3f06914655adb8793e28ff7f018d4c76d505d56020604051858152a25af1614c9361469b565b5015614c9c5750565b7f53085c6d000000000000000000000000000000000000000000000000000000005f5260045260245ffd5b73ffffffffffffffffffffffffffffffffffffffff827f769fc1e7000000000000000000000000000000000000000000000000000000005f521660045260245ffd5b7f9b779b17422d0df92223018b32b4d1fa46e071723d6817e2486d003becc55f005c614d555760017f9b779b17422d0df92223018b32b4d1fa46e071723d6817e2486d003becc55f005d565b7f3ee5aeb5000000000000000000000000000000000000000000000000000000005f5260045ffd5b90614dae6147c19164ffffffffff6001825492015460381c1664ffffffffff60078360dd1c169260a01c1690614a1c565b91614df46040519384927f110a336a00000000000000000000000000000000000000000000000000000000602085015260248401526040604484015260648301906144e1565b037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018352826145ea565b7fffffffff00000000000000000000000000000000000000000000000000000000167f67e50233000000000000000000000000000000000000000000000000000000008114614ef2577f0948de59000000000000000000000000000000000000000000000000000000008114614eec577f669829e6000000000000000000000000000000000000000000000000000000008103614ebd5750600390565b7fc42cf5350000000000000000000000000000000000000000000000000000000003614ee857600190565b5f90565b50600290565b50600190565b6f17f1d3a73197d7942695638c4fa9ac0f81527fc3688c4f9774b905a14e3a3f171bac586c55e83ff97a1aeffb3af00adb22c6bb60208201526f08b3f481e3aaa0f1a09e30ed741d8ae460408201527ffcf5e095d5d00af600db18cb2c04b3edd03cc744a2888ae40caa232946c5e7e1606082015290608082015260a081018082116137d857610120926080915e0152565b600c60809460a084029302fa60803d141615614fa257565b7fe69f8cb4000000000000000000000000000000000000000000000000000000005f52600c60045260245ffd5b5a614e20811115615054577fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffb1e081019081116137d857603f810290808204603f14901517156137d85760061c5b818110615026575050565b7fe8beecb0000000000000000000000000000000000000000000000000000000005f5260045260245260445ffd5b505f61501b565b9190608083510361520357602092600f6151e75f946101806101209561508460405197886145ea565b61010087526151df898801976f024aa2b2f08f0a91260805272dc5105189527fc6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb860408201526f13e02b6052719f607dacd3a088274f6560608201527f596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e60808201526f0d1b3cc2c7027888be51d9ef691d77bc60a08201527fb679afda66c73f17f9ee3837a55024f78c71363275a75d75d86bab79f74782aa60c08201526f13fa4d4a0ad8b1ce186ed5061789213d60e08201527f993923066dddaf1040bc3ff59f825c78df74f2d75467e25e0f55f8a00fa030ed6101008201528a604051998a92828085019b8051918291018d5e840190838201908e8252519283915e01018a8152835190818d8601825e018a8152037fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffe081018952886145ea565b5104906146f9565b925192fa60203d14165f51816151fb575090565b600191501490565b5050505f9056",
}

// TallyContract is an auto generated Go binding around an Ethereum contract.
type TallyContract struct {
	abi abi.ABI
}

// GetABI returns the ABI associated with this contract binding.
func (c *TallyContract) GetABI() abi.ABI {
	return c.abi
}

// NewTallyContract creates a new instance of TallyContract.
func NewTallyContract() *TallyContract {
	parsed, err := TallyContractMetaData.ParseABI()
	if err != nil {
		panic(errors.New("invalid ABI: " + err.Error()))
	}
	return &TallyContract{abi: *parsed}
}

// Instance creates a wrapper for a deployed contract instance at the given address.
// Use this to create the instance object passed to abigen v2 library functions Call, Transact, etc.
func (c *TallyContract) Instance(backend bind.ContractBackend, addr common.Address) *bind.BoundContract {
	return bind.NewBoundContract(addr, c.abi, backend, backend, backend)
}

// PackConstructor is the Go binding used to pack the parameters required for
// contract deployment.
//
// Solidity: constructor(address registry_, address governor_, uint64 delay_, address treasury_, uint96 feeRate_) returns()
func (tallyContract *TallyContract) PackConstructor(registry_ common.Address, governor_ common.Address, delay_ uint64, treasury_ common.Address, feeRate_ *big.Int) []byte {
	enc, err := tallyContract.abi.Pack("", registry_, governor_, delay_, treasury_, feeRate_)
	if err != nil {
		panic(err)
	}
	return enc
}

// PackActivateKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3f8adf30.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function activateKey(bytes32 keyHash) returns()
func (tallyContract *TallyContract) PackActivateKey(keyHash [32]byte) []byte {
	enc, err := tallyContract.abi.Pack("activateKey", keyHash)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackActivateKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x3f8adf30.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function activateKey(bytes32 keyHash) returns()
func (tallyContract *TallyContract) TryPackActivateKey(keyHash [32]byte) ([]byte, error) {
	return tallyContract.abi.Pack("activateKey", keyHash)
}

// PackCancel is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc4d252f5.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function cancel(bytes32 change) returns()
func (tallyContract *TallyContract) PackCancel(change [32]byte) []byte {
	enc, err := tallyContract.abi.Pack("cancel", change)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackCancel is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc4d252f5.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function cancel(bytes32 change) returns()
func (tallyContract *TallyContract) TryPackCancel(change [32]byte) ([]byte, error) {
	return tallyContract.abi.Pack("cancel", change)
}

// PackCast is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2fe57637.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function cast(bytes32 tally, uint256 seat, uint256 weight, bytes ballot) returns()
func (tallyContract *TallyContract) PackCast(tally [32]byte, seat *big.Int, weight *big.Int, ballot []byte) []byte {
	enc, err := tallyContract.abi.Pack("cast", tally, seat, weight, ballot)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackCast is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x2fe57637.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function cast(bytes32 tally, uint256 seat, uint256 weight, bytes ballot) returns()
func (tallyContract *TallyContract) TryPackCast(tally [32]byte, seat *big.Int, weight *big.Int, ballot []byte) ([]byte, error) {
	return tallyContract.abi.Pack("cast", tally, seat, weight, ballot)
}

// PackCreate is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa533a42b.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function create(bytes32 salt, (bytes32,uint32,uint24,uint8,bool,uint24) settings, address refundTo) payable returns(bytes32 tally)
func (tallyContract *TallyContract) PackCreate(salt [32]byte, settings TallySettings, refundTo common.Address) []byte {
	enc, err := tallyContract.abi.Pack("create", salt, settings, refundTo)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackCreate is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa533a42b.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function create(bytes32 salt, (bytes32,uint32,uint24,uint8,bool,uint24) settings, address refundTo) payable returns(bytes32 tally)
func (tallyContract *TallyContract) TryPackCreate(salt [32]byte, settings TallySettings, refundTo common.Address) ([]byte, error) {
	return tallyContract.abi.Pack("create", salt, settings, refundTo)
}

// UnpackCreate is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xa533a42b.
//
// Solidity: function create(bytes32 salt, (bytes32,uint32,uint24,uint8,bool,uint24) settings, address refundTo) payable returns(bytes32 tally)
func (tallyContract *TallyContract) UnpackCreate(data []byte) ([32]byte, error) {
	out, err := tallyContract.abi.Unpack("create", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackCreditOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x75807250.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function creditOf(address account) view returns(uint256 amount)
func (tallyContract *TallyContract) PackCreditOf(account common.Address) []byte {
	enc, err := tallyContract.abi.Pack("creditOf", account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackCreditOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x75807250.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function creditOf(address account) view returns(uint256 amount)
func (tallyContract *TallyContract) TryPackCreditOf(account common.Address) ([]byte, error) {
	return tallyContract.abi.Pack("creditOf", account)
}

// UnpackCreditOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x75807250.
//
// Solidity: function creditOf(address account) view returns(uint256 amount)
func (tallyContract *TallyContract) UnpackCreditOf(data []byte) (*big.Int, error) {
	out, err := tallyContract.abi.Unpack("creditOf", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackDelay is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6a42b8f8.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function delay() view returns(uint64)
func (tallyContract *TallyContract) PackDelay() []byte {
	enc, err := tallyContract.abi.Pack("delay")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackDelay is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x6a42b8f8.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function delay() view returns(uint64)
func (tallyContract *TallyContract) TryPackDelay() ([]byte, error) {
	return tallyContract.abi.Pack("delay")
}

// UnpackDelay is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x6a42b8f8.
//
// Solidity: function delay() view returns(uint64)
func (tallyContract *TallyContract) UnpackDelay(data []byte) (uint64, error) {
	out, err := tallyContract.abi.Unpack("delay", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackEnd is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0729d01a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function end(address app, bytes32 tally) returns()
func (tallyContract *TallyContract) PackEnd(app common.Address, tally [32]byte) []byte {
	enc, err := tallyContract.abi.Pack("end", app, tally)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackEnd is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0729d01a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function end(address app, bytes32 tally) returns()
func (tallyContract *TallyContract) TryPackEnd(app common.Address, tally [32]byte) ([]byte, error) {
	return tallyContract.abi.Pack("end", app, tally)
}

// PackExecutableAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7f47e83a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function executableAt(bytes32 change) view returns(uint64)
func (tallyContract *TallyContract) PackExecutableAt(change [32]byte) []byte {
	enc, err := tallyContract.abi.Pack("executableAt", change)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackExecutableAt is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7f47e83a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function executableAt(bytes32 change) view returns(uint64)
func (tallyContract *TallyContract) TryPackExecutableAt(change [32]byte) ([]byte, error) {
	return tallyContract.abi.Pack("executableAt", change)
}

// UnpackExecutableAt is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x7f47e83a.
//
// Solidity: function executableAt(bytes32 change) view returns(uint64)
func (tallyContract *TallyContract) UnpackExecutableAt(data []byte) (uint64, error) {
	out, err := tallyContract.abi.Unpack("executableAt", data)
	if err != nil {
		return *new(uint64), err
	}
	out0 := *abi.ConvertType(out[0], new(uint64)).(*uint64)
	return out0, nil
}

// PackExecute is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x09c5eabe.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function execute(bytes action) returns()
func (tallyContract *TallyContract) PackExecute(action []byte) []byte {
	enc, err := tallyContract.abi.Pack("execute", action)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackExecute is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x09c5eabe.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function execute(bytes action) returns()
func (tallyContract *TallyContract) TryPackExecute(action []byte) ([]byte, error) {
	return tallyContract.abi.Pack("execute", action)
}

// PackFeeOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x746d5619.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function feeOf(uint24 callbackGas) view returns(uint256)
func (tallyContract *TallyContract) PackFeeOf(callbackGas *big.Int) []byte {
	enc, err := tallyContract.abi.Pack("feeOf", callbackGas)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackFeeOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x746d5619.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function feeOf(uint24 callbackGas) view returns(uint256)
func (tallyContract *TallyContract) TryPackFeeOf(callbackGas *big.Int) ([]byte, error) {
	return tallyContract.abi.Pack("feeOf", callbackGas)
}

// UnpackFeeOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x746d5619.
//
// Solidity: function feeOf(uint24 callbackGas) view returns(uint256)
func (tallyContract *TallyContract) UnpackFeeOf(data []byte) (*big.Int, error) {
	out, err := tallyContract.abi.Unpack("feeOf", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackFeeRate is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x978bbdb9.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function feeRate() view returns(uint96)
func (tallyContract *TallyContract) PackFeeRate() []byte {
	enc, err := tallyContract.abi.Pack("feeRate")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackFeeRate is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x978bbdb9.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function feeRate() view returns(uint96)
func (tallyContract *TallyContract) TryPackFeeRate() ([]byte, error) {
	return tallyContract.abi.Pack("feeRate")
}

// UnpackFeeRate is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x978bbdb9.
//
// Solidity: function feeRate() view returns(uint96)
func (tallyContract *TallyContract) UnpackFeeRate(data []byte) (*big.Int, error) {
	out, err := tallyContract.abi.Unpack("feeRate", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0c340a24.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function governor() view returns(address)
func (tallyContract *TallyContract) PackGovernor() []byte {
	enc, err := tallyContract.abi.Pack("governor")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0c340a24.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function governor() view returns(address)
func (tallyContract *TallyContract) TryPackGovernor() ([]byte, error) {
	return tallyContract.abi.Pack("governor")
}

// UnpackGovernor is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x0c340a24.
//
// Solidity: function governor() view returns(address)
func (tallyContract *TallyContract) UnpackGovernor(data []byte) (common.Address, error) {
	out, err := tallyContract.abi.Unpack("governor", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackIdOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc7cc007a.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function idOf(address app, bytes32 salt, (bytes32,uint32,uint24,uint8,bool,uint24) settings) view returns(bytes32)
func (tallyContract *TallyContract) PackIdOf(app common.Address, salt [32]byte, settings TallySettings) []byte {
	enc, err := tallyContract.abi.Pack("idOf", app, salt, settings)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackIdOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc7cc007a.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function idOf(address app, bytes32 salt, (bytes32,uint32,uint24,uint8,bool,uint24) settings) view returns(bytes32)
func (tallyContract *TallyContract) TryPackIdOf(app common.Address, salt [32]byte, settings TallySettings) ([]byte, error) {
	return tallyContract.abi.Pack("idOf", app, salt, settings)
}

// UnpackIdOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xc7cc007a.
//
// Solidity: function idOf(address app, bytes32 salt, (bytes32,uint32,uint24,uint8,bool,uint24) settings) view returns(bytes32)
func (tallyContract *TallyContract) UnpackIdOf(data []byte) ([32]byte, error) {
	out, err := tallyContract.abi.Unpack("idOf", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackKeyOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdf78bce2.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keyOf(bytes32 keyHash) view returns(address point, uint8 status, uint64 activatableAt, address proposer, bytes32 ceremony, bytes32 keyId, bytes32 previous)
func (tallyContract *TallyContract) PackKeyOf(keyHash [32]byte) []byte {
	enc, err := tallyContract.abi.Pack("keyOf", keyHash)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeyOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdf78bce2.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keyOf(bytes32 keyHash) view returns(address point, uint8 status, uint64 activatableAt, address proposer, bytes32 ceremony, bytes32 keyId, bytes32 previous)
func (tallyContract *TallyContract) TryPackKeyOf(keyHash [32]byte) ([]byte, error) {
	return tallyContract.abi.Pack("keyOf", keyHash)
}

// KeyOfOutput serves as a container for the return parameters of contract
// method KeyOf.
type KeyOfOutput struct {
	Point         common.Address
	Status        uint8
	ActivatableAt uint64
	Proposer      common.Address
	Ceremony      [32]byte
	KeyId         [32]byte
	Previous      [32]byte
}

// UnpackKeyOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdf78bce2.
//
// Solidity: function keyOf(bytes32 keyHash) view returns(address point, uint8 status, uint64 activatableAt, address proposer, bytes32 ceremony, bytes32 keyId, bytes32 previous)
func (tallyContract *TallyContract) UnpackKeyOf(data []byte) (KeyOfOutput, error) {
	out, err := tallyContract.abi.Unpack("keyOf", data)
	outstruct := new(KeyOfOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.Point = *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	outstruct.Status = *abi.ConvertType(out[1], new(uint8)).(*uint8)
	outstruct.ActivatableAt = *abi.ConvertType(out[2], new(uint64)).(*uint64)
	outstruct.Proposer = *abi.ConvertType(out[3], new(common.Address)).(*common.Address)
	outstruct.Ceremony = *abi.ConvertType(out[4], new([32]byte)).(*[32]byte)
	outstruct.KeyId = *abi.ConvertType(out[5], new([32]byte)).(*[32]byte)
	outstruct.Previous = *abi.ConvertType(out[6], new([32]byte)).(*[32]byte)
	return *outstruct, nil
}

// PackKeys is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x307540f6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function keys() view returns((bytes32,bytes32,bytes,uint8,uint64,bytes32,address)[] all)
func (tallyContract *TallyContract) PackKeys() []byte {
	enc, err := tallyContract.abi.Pack("keys")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackKeys is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x307540f6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function keys() view returns((bytes32,bytes32,bytes,uint8,uint64,bytes32,address)[] all)
func (tallyContract *TallyContract) TryPackKeys() ([]byte, error) {
	return tallyContract.abi.Pack("keys")
}

// UnpackKeys is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x307540f6.
//
// Solidity: function keys() view returns((bytes32,bytes32,bytes,uint8,uint64,bytes32,address)[] all)
func (tallyContract *TallyContract) UnpackKeys(data []byte) ([]TallyKeysStagedKey, error) {
	out, err := tallyContract.abi.Unpack("keys", data)
	if err != nil {
		return *new([]TallyKeysStagedKey), err
	}
	out0 := *abi.ConvertType(out[0], new([]TallyKeysStagedKey)).(*[]TallyKeysStagedKey)
	return out0, nil
}

// PackLeastBallots is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa87f915f.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function leastBallots() view returns(uint24)
func (tallyContract *TallyContract) PackLeastBallots() []byte {
	enc, err := tallyContract.abi.Pack("leastBallots")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackLeastBallots is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xa87f915f.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function leastBallots() view returns(uint24)
func (tallyContract *TallyContract) TryPackLeastBallots() ([]byte, error) {
	return tallyContract.abi.Pack("leastBallots")
}

// UnpackLeastBallots is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xa87f915f.
//
// Solidity: function leastBallots() view returns(uint24)
func (tallyContract *TallyContract) UnpackLeastBallots(data []byte) (*big.Int, error) {
	out, err := tallyContract.abi.Unpack("leastBallots", data)
	if err != nil {
		return new(big.Int), err
	}
	out0 := abi.ConvertType(out[0], new(big.Int)).(*big.Int)
	return out0, nil
}

// PackLongest is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd0faf423.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function longest() view returns(uint32)
func (tallyContract *TallyContract) PackLongest() []byte {
	enc, err := tallyContract.abi.Pack("longest")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackLongest is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xd0faf423.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function longest() view returns(uint32)
func (tallyContract *TallyContract) TryPackLongest() ([]byte, error) {
	return tallyContract.abi.Pack("longest")
}

// UnpackLongest is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xd0faf423.
//
// Solidity: function longest() view returns(uint32)
func (tallyContract *TallyContract) UnpackLongest(data []byte) (uint32, error) {
	out, err := tallyContract.abi.Unpack("longest", data)
	if err != nil {
		return *new(uint32), err
	}
	out0 := *abi.ConvertType(out[0], new(uint32)).(*uint32)
	return out0, nil
}

// PackOpen is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb4384a64.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function open(address app, bytes32 tally, uint256 total, bytes proof) returns()
func (tallyContract *TallyContract) PackOpen(app common.Address, tally [32]byte, total *big.Int, proof []byte) []byte {
	enc, err := tallyContract.abi.Pack("open", app, tally, total, proof)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackOpen is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xb4384a64.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function open(address app, bytes32 tally, uint256 total, bytes proof) returns()
func (tallyContract *TallyContract) TryPackOpen(app common.Address, tally [32]byte, total *big.Int, proof []byte) ([]byte, error) {
	return tallyContract.abi.Pack("open", app, tally, total, proof)
}

// PackPointGas is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x99f89a4b.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function pointGas() view returns(uint32)
func (tallyContract *TallyContract) PackPointGas() []byte {
	enc, err := tallyContract.abi.Pack("pointGas")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackPointGas is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x99f89a4b.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function pointGas() view returns(uint32)
func (tallyContract *TallyContract) TryPackPointGas() ([]byte, error) {
	return tallyContract.abi.Pack("pointGas")
}

// UnpackPointGas is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x99f89a4b.
//
// Solidity: function pointGas() view returns(uint32)
func (tallyContract *TallyContract) UnpackPointGas(data []byte) (uint32, error) {
	out, err := tallyContract.abi.Unpack("pointGas", data)
	if err != nil {
		return *new(uint32), err
	}
	out0 := *abi.ConvertType(out[0], new(uint32)).(*uint32)
	return out0, nil
}

// PackProgressOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x117b562d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function progressOf(address app, bytes32 tally) view returns(uint8 state, uint256 ballots, uint256 weight, uint256[] counts, bool delivered)
func (tallyContract *TallyContract) PackProgressOf(app common.Address, tally [32]byte) []byte {
	enc, err := tallyContract.abi.Pack("progressOf", app, tally)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackProgressOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x117b562d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function progressOf(address app, bytes32 tally) view returns(uint8 state, uint256 ballots, uint256 weight, uint256[] counts, bool delivered)
func (tallyContract *TallyContract) TryPackProgressOf(app common.Address, tally [32]byte) ([]byte, error) {
	return tallyContract.abi.Pack("progressOf", app, tally)
}

// ProgressOfOutput serves as a container for the return parameters of contract
// method ProgressOf.
type ProgressOfOutput struct {
	State     uint8
	Ballots   *big.Int
	Weight    *big.Int
	Counts    []*big.Int
	Delivered bool
}

// UnpackProgressOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x117b562d.
//
// Solidity: function progressOf(address app, bytes32 tally) view returns(uint8 state, uint256 ballots, uint256 weight, uint256[] counts, bool delivered)
func (tallyContract *TallyContract) UnpackProgressOf(data []byte) (ProgressOfOutput, error) {
	out, err := tallyContract.abi.Unpack("progressOf", data)
	outstruct := new(ProgressOfOutput)
	if err != nil {
		return *outstruct, err
	}
	outstruct.State = *abi.ConvertType(out[0], new(uint8)).(*uint8)
	outstruct.Ballots = abi.ConvertType(out[1], new(big.Int)).(*big.Int)
	outstruct.Weight = abi.ConvertType(out[2], new(big.Int)).(*big.Int)
	outstruct.Counts = *abi.ConvertType(out[3], new([]*big.Int)).(*[]*big.Int)
	outstruct.Delivered = *abi.ConvertType(out[4], new(bool)).(*bool)
	return *outstruct, nil
}

// PackRegistry is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7b103999.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function registry() view returns(address)
func (tallyContract *TallyContract) PackRegistry() []byte {
	enc, err := tallyContract.abi.Pack("registry")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRegistry is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7b103999.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function registry() view returns(address)
func (tallyContract *TallyContract) TryPackRegistry() ([]byte, error) {
	return tallyContract.abi.Pack("registry")
}

// UnpackRegistry is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x7b103999.
//
// Solidity: function registry() view returns(address)
func (tallyContract *TallyContract) UnpackRegistry(data []byte) (common.Address, error) {
	out, err := tallyContract.abi.Unpack("registry", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackRetireKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x67e50233.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function retireKey(bytes32 keyHash) returns()
func (tallyContract *TallyContract) PackRetireKey(keyHash [32]byte) []byte {
	enc, err := tallyContract.abi.Pack("retireKey", keyHash)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRetireKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x67e50233.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function retireKey(bytes32 keyHash) returns()
func (tallyContract *TallyContract) TryPackRetireKey(keyHash [32]byte) ([]byte, error) {
	return tallyContract.abi.Pack("retireKey", keyHash)
}

// PackRetryCallback is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x62afa3f4.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function retryCallback(address app, bytes32 tally) returns()
func (tallyContract *TallyContract) PackRetryCallback(app common.Address, tally [32]byte) []byte {
	enc, err := tallyContract.abi.Pack("retryCallback", app, tally)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackRetryCallback is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x62afa3f4.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function retryCallback(address app, bytes32 tally) returns()
func (tallyContract *TallyContract) TryPackRetryCallback(app common.Address, tally [32]byte) ([]byte, error) {
	return tallyContract.abi.Pack("retryCallback", app, tally)
}

// PackSchedule is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb26e34d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function schedule(bytes action) returns(bytes32 change)
func (tallyContract *TallyContract) PackSchedule(action []byte) []byte {
	enc, err := tallyContract.abi.Pack("schedule", action)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSchedule is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xdb26e34d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function schedule(bytes action) returns(bytes32 change)
func (tallyContract *TallyContract) TryPackSchedule(action []byte) ([]byte, error) {
	return tallyContract.abi.Pack("schedule", action)
}

// UnpackSchedule is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0xdb26e34d.
//
// Solidity: function schedule(bytes action) returns(bytes32 change)
func (tallyContract *TallyContract) UnpackSchedule(data []byte) ([32]byte, error) {
	out, err := tallyContract.abi.Unpack("schedule", data)
	if err != nil {
		return *new([32]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([32]byte)).(*[32]byte)
	return out0, nil
}

// PackSetFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0948de59.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function setFee(address treasury_, uint96 feeRate_) returns()
func (tallyContract *TallyContract) PackSetFee(treasury common.Address, feeRate *big.Int) []byte {
	enc, err := tallyContract.abi.Pack("setFee", treasury, feeRate)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSetFee is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x0948de59.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function setFee(address treasury_, uint96 feeRate_) returns()
func (tallyContract *TallyContract) TryPackSetFee(treasury common.Address, feeRate *big.Int) ([]byte, error) {
	return tallyContract.abi.Pack("setFee", treasury, feeRate)
}

// PackSetGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc42cf535.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function setGovernor(address governor_) returns()
func (tallyContract *TallyContract) PackSetGovernor(governor common.Address) []byte {
	enc, err := tallyContract.abi.Pack("setGovernor", governor)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSetGovernor is the Go binding used to pack the parameters required for calling
// the contract method with ID 0xc42cf535.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function setGovernor(address governor_) returns()
func (tallyContract *TallyContract) TryPackSetGovernor(governor common.Address) ([]byte, error) {
	return tallyContract.abi.Pack("setGovernor", governor)
}

// PackSetLimits is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x669829e6.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function setLimits(uint32 pointGas_, uint24 leastBallots_, uint32 longest_) returns()
func (tallyContract *TallyContract) PackSetLimits(pointGas uint32, leastBallots *big.Int, longest uint32) []byte {
	enc, err := tallyContract.abi.Pack("setLimits", pointGas, leastBallots, longest)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSetLimits is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x669829e6.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function setLimits(uint32 pointGas_, uint24 leastBallots_, uint32 longest_) returns()
func (tallyContract *TallyContract) TryPackSetLimits(pointGas uint32, leastBallots *big.Int, longest uint32) ([]byte, error) {
	return tallyContract.abi.Pack("setLimits", pointGas, leastBallots, longest)
}

// PackStageKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7e93968d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function stageKey(bytes32 keyId, bytes key, bytes32 ceremony, address proposer) returns()
func (tallyContract *TallyContract) PackStageKey(keyId [32]byte, key []byte, ceremony [32]byte, proposer common.Address) []byte {
	enc, err := tallyContract.abi.Pack("stageKey", keyId, key, ceremony, proposer)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackStageKey is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x7e93968d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function stageKey(bytes32 keyId, bytes key, bytes32 ceremony, address proposer) returns()
func (tallyContract *TallyContract) TryPackStageKey(keyId [32]byte, key []byte, ceremony [32]byte, proposer common.Address) ([]byte, error) {
	return tallyContract.abi.Pack("stageKey", keyId, key, ceremony, proposer)
}

// PackSumOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x99704c4d.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function sumOf(address app, bytes32 tally) view returns(bytes sum)
func (tallyContract *TallyContract) PackSumOf(app common.Address, tally [32]byte) []byte {
	enc, err := tallyContract.abi.Pack("sumOf", app, tally)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackSumOf is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x99704c4d.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function sumOf(address app, bytes32 tally) view returns(bytes sum)
func (tallyContract *TallyContract) TryPackSumOf(app common.Address, tally [32]byte) ([]byte, error) {
	return tallyContract.abi.Pack("sumOf", app, tally)
}

// UnpackSumOf is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x99704c4d.
//
// Solidity: function sumOf(address app, bytes32 tally) view returns(bytes sum)
func (tallyContract *TallyContract) UnpackSumOf(data []byte) ([]byte, error) {
	out, err := tallyContract.abi.Unpack("sumOf", data)
	if err != nil {
		return *new([]byte), err
	}
	out0 := *abi.ConvertType(out[0], new([]byte)).(*[]byte)
	return out0, nil
}

// PackTreasury is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x61d027b3.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function treasury() view returns(address)
func (tallyContract *TallyContract) PackTreasury() []byte {
	enc, err := tallyContract.abi.Pack("treasury")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackTreasury is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x61d027b3.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function treasury() view returns(address)
func (tallyContract *TallyContract) TryPackTreasury() ([]byte, error) {
	return tallyContract.abi.Pack("treasury")
}

// UnpackTreasury is the Go binding that unpacks the parameters returned
// from invoking the contract method with ID 0x61d027b3.
//
// Solidity: function treasury() view returns(address)
func (tallyContract *TallyContract) UnpackTreasury(data []byte) (common.Address, error) {
	out, err := tallyContract.abi.Unpack("treasury", data)
	if err != nil {
		return *new(common.Address), err
	}
	out0 := *abi.ConvertType(out[0], new(common.Address)).(*common.Address)
	return out0, nil
}

// PackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x51cff8d9.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function withdraw(address account) returns()
func (tallyContract *TallyContract) PackWithdraw(account common.Address) []byte {
	enc, err := tallyContract.abi.Pack("withdraw", account)
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWithdraw is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x51cff8d9.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function withdraw(address account) returns()
func (tallyContract *TallyContract) TryPackWithdraw(account common.Address) ([]byte, error) {
	return tallyContract.abi.Pack("withdraw", account)
}

// PackWithdrawFees is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x476343ee.  This method will panic if any
// invalid/nil inputs are passed.
//
// Solidity: function withdrawFees() returns()
func (tallyContract *TallyContract) PackWithdrawFees() []byte {
	enc, err := tallyContract.abi.Pack("withdrawFees")
	if err != nil {
		panic(err)
	}
	return enc
}

// TryPackWithdrawFees is the Go binding used to pack the parameters required for calling
// the contract method with ID 0x476343ee.  This method will return an error
// if any inputs are invalid/nil.
//
// Solidity: function withdrawFees() returns()
func (tallyContract *TallyContract) TryPackWithdrawFees() ([]byte, error) {
	return tallyContract.abi.Pack("withdrawFees")
}

// TallyContractBallotCast represents a BallotCast event raised by the TallyContract contract.
type TallyContractBallotCast struct {
	Tally      [32]byte
	Seat       *big.Int
	Weight     *big.Int
	SealedHash [32]byte
	Raw        *types.Log // Blockchain specific contextual infos
}

const TallyContractBallotCastEventName = "BallotCast"

// ContractEventName returns the user-defined event name.
func (TallyContractBallotCast) ContractEventName() string {
	return TallyContractBallotCastEventName
}

// UnpackBallotCastEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event BallotCast(bytes32 indexed tally, uint256 indexed seat, uint256 weight, bytes32 sealedHash)
func (tallyContract *TallyContract) UnpackBallotCastEvent(log *types.Log) (*TallyContractBallotCast, error) {
	event := "BallotCast"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractBallotCast)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractChangeCancelled represents a ChangeCancelled event raised by the TallyContract contract.
type TallyContractChangeCancelled struct {
	Change [32]byte
	Raw    *types.Log // Blockchain specific contextual infos
}

const TallyContractChangeCancelledEventName = "ChangeCancelled"

// ContractEventName returns the user-defined event name.
func (TallyContractChangeCancelled) ContractEventName() string {
	return TallyContractChangeCancelledEventName
}

// UnpackChangeCancelledEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event ChangeCancelled(bytes32 indexed change)
func (tallyContract *TallyContract) UnpackChangeCancelledEvent(log *types.Log) (*TallyContractChangeCancelled, error) {
	event := "ChangeCancelled"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractChangeCancelled)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractChangeScheduled represents a ChangeScheduled event raised by the TallyContract contract.
type TallyContractChangeScheduled struct {
	Change       [32]byte
	Action       []byte
	ExecutableAt uint64
	Raw          *types.Log // Blockchain specific contextual infos
}

const TallyContractChangeScheduledEventName = "ChangeScheduled"

// ContractEventName returns the user-defined event name.
func (TallyContractChangeScheduled) ContractEventName() string {
	return TallyContractChangeScheduledEventName
}

// UnpackChangeScheduledEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event ChangeScheduled(bytes32 indexed change, bytes action, uint64 executableAt)
func (tallyContract *TallyContract) UnpackChangeScheduledEvent(log *types.Log) (*TallyContractChangeScheduled, error) {
	event := "ChangeScheduled"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractChangeScheduled)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractGovernorChanged represents a GovernorChanged event raised by the TallyContract contract.
type TallyContractGovernorChanged struct {
	Governor common.Address
	Raw      *types.Log // Blockchain specific contextual infos
}

const TallyContractGovernorChangedEventName = "GovernorChanged"

// ContractEventName returns the user-defined event name.
func (TallyContractGovernorChanged) ContractEventName() string {
	return TallyContractGovernorChangedEventName
}

// UnpackGovernorChangedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event GovernorChanged(address governor)
func (tallyContract *TallyContract) UnpackGovernorChangedEvent(log *types.Log) (*TallyContractGovernorChanged, error) {
	event := "GovernorChanged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractGovernorChanged)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractTallyCallbackRetried represents a TallyCallbackRetried event raised by the TallyContract contract.
type TallyContractTallyCallbackRetried struct {
	Tally [32]byte
	Raw   *types.Log // Blockchain specific contextual infos
}

const TallyContractTallyCallbackRetriedEventName = "TallyCallbackRetried"

// ContractEventName returns the user-defined event name.
func (TallyContractTallyCallbackRetried) ContractEventName() string {
	return TallyContractTallyCallbackRetriedEventName
}

// UnpackTallyCallbackRetriedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event TallyCallbackRetried(bytes32 indexed tally)
func (tallyContract *TallyContract) UnpackTallyCallbackRetriedEvent(log *types.Log) (*TallyContractTallyCallbackRetried, error) {
	event := "TallyCallbackRetried"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractTallyCallbackRetried)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractTallyCreated represents a TallyCreated event raised by the TallyContract contract.
type TallyContractTallyCreated struct {
	Tally    [32]byte
	App      common.Address
	Salt     [32]byte
	Settings TallySettings
	Raw      *types.Log // Blockchain specific contextual infos
}

const TallyContractTallyCreatedEventName = "TallyCreated"

// ContractEventName returns the user-defined event name.
func (TallyContractTallyCreated) ContractEventName() string {
	return TallyContractTallyCreatedEventName
}

// UnpackTallyCreatedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event TallyCreated(bytes32 indexed tally, address indexed app, bytes32 salt, (bytes32,uint32,uint24,uint8,bool,uint24) settings)
func (tallyContract *TallyContract) UnpackTallyCreatedEvent(log *types.Log) (*TallyContractTallyCreated, error) {
	event := "TallyCreated"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractTallyCreated)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractTallyEnded represents a TallyEnded event raised by the TallyContract contract.
type TallyContractTallyEnded struct {
	Tally [32]byte
	Raw   *types.Log // Blockchain specific contextual infos
}

const TallyContractTallyEndedEventName = "TallyEnded"

// ContractEventName returns the user-defined event name.
func (TallyContractTallyEnded) ContractEventName() string {
	return TallyContractTallyEndedEventName
}

// UnpackTallyEndedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event TallyEnded(bytes32 indexed tally)
func (tallyContract *TallyContract) UnpackTallyEndedEvent(log *types.Log) (*TallyContractTallyEnded, error) {
	event := "TallyEnded"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractTallyEnded)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractTallyFeeChanged represents a TallyFeeChanged event raised by the TallyContract contract.
type TallyContractTallyFeeChanged struct {
	Treasury common.Address
	FeeRate  *big.Int
	Raw      *types.Log // Blockchain specific contextual infos
}

const TallyContractTallyFeeChangedEventName = "TallyFeeChanged"

// ContractEventName returns the user-defined event name.
func (TallyContractTallyFeeChanged) ContractEventName() string {
	return TallyContractTallyFeeChangedEventName
}

// UnpackTallyFeeChangedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event TallyFeeChanged(address treasury, uint96 feeRate)
func (tallyContract *TallyContract) UnpackTallyFeeChangedEvent(log *types.Log) (*TallyContractTallyFeeChanged, error) {
	event := "TallyFeeChanged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractTallyFeeChanged)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractTallyKeyActivated represents a TallyKeyActivated event raised by the TallyContract contract.
type TallyContractTallyKeyActivated struct {
	KeyHash [32]byte
	Raw     *types.Log // Blockchain specific contextual infos
}

const TallyContractTallyKeyActivatedEventName = "TallyKeyActivated"

// ContractEventName returns the user-defined event name.
func (TallyContractTallyKeyActivated) ContractEventName() string {
	return TallyContractTallyKeyActivatedEventName
}

// UnpackTallyKeyActivatedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event TallyKeyActivated(bytes32 indexed keyHash)
func (tallyContract *TallyContract) UnpackTallyKeyActivatedEvent(log *types.Log) (*TallyContractTallyKeyActivated, error) {
	event := "TallyKeyActivated"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractTallyKeyActivated)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractTallyKeyRetired represents a TallyKeyRetired event raised by the TallyContract contract.
type TallyContractTallyKeyRetired struct {
	KeyHash [32]byte
	Raw     *types.Log // Blockchain specific contextual infos
}

const TallyContractTallyKeyRetiredEventName = "TallyKeyRetired"

// ContractEventName returns the user-defined event name.
func (TallyContractTallyKeyRetired) ContractEventName() string {
	return TallyContractTallyKeyRetiredEventName
}

// UnpackTallyKeyRetiredEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event TallyKeyRetired(bytes32 indexed keyHash)
func (tallyContract *TallyContract) UnpackTallyKeyRetiredEvent(log *types.Log) (*TallyContractTallyKeyRetired, error) {
	event := "TallyKeyRetired"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractTallyKeyRetired)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractTallyKeyStaged represents a TallyKeyStaged event raised by the TallyContract contract.
type TallyContractTallyKeyStaged struct {
	KeyHash       [32]byte
	KeyId         [32]byte
	Ceremony      [32]byte
	Proposer      common.Address
	Key           []byte
	ActivatableAt uint64
	Raw           *types.Log // Blockchain specific contextual infos
}

const TallyContractTallyKeyStagedEventName = "TallyKeyStaged"

// ContractEventName returns the user-defined event name.
func (TallyContractTallyKeyStaged) ContractEventName() string {
	return TallyContractTallyKeyStagedEventName
}

// UnpackTallyKeyStagedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event TallyKeyStaged(bytes32 indexed keyHash, bytes32 indexed keyId, bytes32 indexed ceremony, address proposer, bytes key, uint64 activatableAt)
func (tallyContract *TallyContract) UnpackTallyKeyStagedEvent(log *types.Log) (*TallyContractTallyKeyStaged, error) {
	event := "TallyKeyStaged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractTallyKeyStaged)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractTallyLimitsChanged represents a TallyLimitsChanged event raised by the TallyContract contract.
type TallyContractTallyLimitsChanged struct {
	PointGas     uint32
	LeastBallots *big.Int
	Longest      uint32
	Raw          *types.Log // Blockchain specific contextual infos
}

const TallyContractTallyLimitsChangedEventName = "TallyLimitsChanged"

// ContractEventName returns the user-defined event name.
func (TallyContractTallyLimitsChanged) ContractEventName() string {
	return TallyContractTallyLimitsChangedEventName
}

// UnpackTallyLimitsChangedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event TallyLimitsChanged(uint32 pointGas, uint24 leastBallots, uint32 longest)
func (tallyContract *TallyContract) UnpackTallyLimitsChangedEvent(log *types.Log) (*TallyContractTallyLimitsChanged, error) {
	event := "TallyLimitsChanged"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractTallyLimitsChanged)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractTallyOpened represents a TallyOpened event raised by the TallyContract contract.
type TallyContractTallyOpened struct {
	Tally             [32]byte
	Total             *big.Int
	CallbackSucceeded bool
	Raw               *types.Log // Blockchain specific contextual infos
}

const TallyContractTallyOpenedEventName = "TallyOpened"

// ContractEventName returns the user-defined event name.
func (TallyContractTallyOpened) ContractEventName() string {
	return TallyContractTallyOpenedEventName
}

// UnpackTallyOpenedEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event TallyOpened(bytes32 indexed tally, uint256 total, bool callbackSucceeded)
func (tallyContract *TallyContract) UnpackTallyOpenedEvent(log *types.Log) (*TallyContractTallyOpened, error) {
	event := "TallyOpened"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractTallyOpened)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// TallyContractWithdrawn represents a Withdrawn event raised by the TallyContract contract.
type TallyContractWithdrawn struct {
	Account common.Address
	Amount  *big.Int
	Raw     *types.Log // Blockchain specific contextual infos
}

const TallyContractWithdrawnEventName = "Withdrawn"

// ContractEventName returns the user-defined event name.
func (TallyContractWithdrawn) ContractEventName() string {
	return TallyContractWithdrawnEventName
}

// UnpackWithdrawnEvent is the Go binding that unpacks the event data emitted
// by contract.
//
// Solidity: event Withdrawn(address indexed account, uint256 amount)
func (tallyContract *TallyContract) UnpackWithdrawnEvent(log *types.Log) (*TallyContractWithdrawn, error) {
	event := "Withdrawn"
	if len(log.Topics) == 0 {
		return nil, bind.ErrNoEventSignature
	}
	if log.Topics[0] != tallyContract.abi.Events[event].ID {
		return nil, bind.ErrEventSignatureMismatch
	}
	out := new(TallyContractWithdrawn)
	if len(log.Data) > 0 {
		if err := tallyContract.abi.UnpackIntoInterface(out, event, log.Data); err != nil {
			return nil, err
		}
	}
	var indexed abi.Arguments
	for _, arg := range tallyContract.abi.Events[event].Inputs {
		if arg.Indexed {
			indexed = append(indexed, arg)
		}
	}
	if err := abi.ParseTopics(out, indexed, log.Topics[1:]); err != nil {
		return nil, err
	}
	out.Raw = log
	return out, nil
}

// UnpackError attempts to decode the provided error data using user-defined
// error definitions.
func (tallyContract *TallyContract) UnpackError(raw []byte) (any, error) {
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayAddressMissing"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayAddressMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayBallotInvalid"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayBallotInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayCallbackGasMissing"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayCallbackGasMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayChangeFailed"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayChangeFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayChangeInvalid"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayChangeInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayChangeTooEarly"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayChangeTooEarlyError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayChangeTooLate"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayChangeTooLateError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayChangeUnknown"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayChangeUnknownError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayDataNotWritten"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayDataNotWrittenError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayKeyExists"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayKeyExistsError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayKeyStatus"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayKeyStatusError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayKeyTooEarly"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayKeyTooEarlyError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayNotGovernor"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayNotGovernorError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayNothingToWithdraw"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayNothingToWithdrawError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayOnlyScheduled"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayOnlyScheduledError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayPrecompileFailed"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayPrecompileFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayRefundAddressMissing"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayRefundAddressMissingError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewaySeatTaken"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewaySeatTakenError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewaySettingInvalid"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewaySettingInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTallyCallbackFailed"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTallyCallbackFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTallyClosed"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTallyClosedError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTallyExists"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTallyExistsError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTallyFull"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTallyFullError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTallyKeyInvalid"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTallyKeyInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTallyKeyPublic"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTallyKeyPublicError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTallyNotPending"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTallyNotPendingError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTallyNothingToRetry"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTallyNothingToRetryError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTallyPending"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTallyPendingError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTooFewBallots"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTooFewBallotsError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTotalInvalid"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTotalInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayTransferFailed"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayTransferFailedError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayUnderpriced"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayUnderpricedError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["GatewayWeightInvalid"].ID.Bytes()[:4]) {
		return tallyContract.UnpackGatewayWeightInvalidError(raw[4:])
	}
	if bytes.Equal(raw[:4], tallyContract.abi.Errors["ReentrancyGuardReentrantCall"].ID.Bytes()[:4]) {
		return tallyContract.UnpackReentrancyGuardReentrantCallError(raw[4:])
	}
	return nil, errors.New("Unknown error")
}

// TallyContractGatewayAddressMissing represents a GatewayAddressMissing error raised by the TallyContract contract.
type TallyContractGatewayAddressMissing struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayAddressMissing()
func TallyContractGatewayAddressMissingErrorID() common.Hash {
	return common.HexToHash("0x49acd009b5d19c7d0916c17c59d0ca2de88c084552b537ce968467d8215b09d1")
}

// UnpackGatewayAddressMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayAddressMissing()
func (tallyContract *TallyContract) UnpackGatewayAddressMissingError(raw []byte) (*TallyContractGatewayAddressMissing, error) {
	out := new(TallyContractGatewayAddressMissing)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayAddressMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayBallotInvalid represents a GatewayBallotInvalid error raised by the TallyContract contract.
type TallyContractGatewayBallotInvalid struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayBallotInvalid()
func TallyContractGatewayBallotInvalidErrorID() common.Hash {
	return common.HexToHash("0xe8c769c1f2a290d198690ea6f5c46f31f1eb89c349c6fdfb2980246abadbacd2")
}

// UnpackGatewayBallotInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayBallotInvalid()
func (tallyContract *TallyContract) UnpackGatewayBallotInvalidError(raw []byte) (*TallyContractGatewayBallotInvalid, error) {
	out := new(TallyContractGatewayBallotInvalid)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayBallotInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayCallbackGasMissing represents a GatewayCallbackGasMissing error raised by the TallyContract contract.
type TallyContractGatewayCallbackGasMissing struct {
	Available *big.Int
	Needed    *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayCallbackGasMissing(uint256 available, uint256 needed)
func TallyContractGatewayCallbackGasMissingErrorID() common.Hash {
	return common.HexToHash("0xe8beecb05ff86cf610455351735f6b7b54b47754a7ef4483da5cda12159858a5")
}

// UnpackGatewayCallbackGasMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayCallbackGasMissing(uint256 available, uint256 needed)
func (tallyContract *TallyContract) UnpackGatewayCallbackGasMissingError(raw []byte) (*TallyContractGatewayCallbackGasMissing, error) {
	out := new(TallyContractGatewayCallbackGasMissing)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayCallbackGasMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayChangeFailed represents a GatewayChangeFailed error raised by the TallyContract contract.
type TallyContractGatewayChangeFailed struct {
	Reason []byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeFailed(bytes reason)
func TallyContractGatewayChangeFailedErrorID() common.Hash {
	return common.HexToHash("0xa2263fb9ae0bb160b7db5bbdda527b90932f8dee84ec3644bfe756199706e2ba")
}

// UnpackGatewayChangeFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeFailed(bytes reason)
func (tallyContract *TallyContract) UnpackGatewayChangeFailedError(raw []byte) (*TallyContractGatewayChangeFailed, error) {
	out := new(TallyContractGatewayChangeFailed)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayChangeFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayChangeInvalid represents a GatewayChangeInvalid error raised by the TallyContract contract.
type TallyContractGatewayChangeInvalid struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeInvalid()
func TallyContractGatewayChangeInvalidErrorID() common.Hash {
	return common.HexToHash("0x2222219995597fbf7d70c7390c84928c408d943227c88e99c987c7f8e0bb0d49")
}

// UnpackGatewayChangeInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeInvalid()
func (tallyContract *TallyContract) UnpackGatewayChangeInvalidError(raw []byte) (*TallyContractGatewayChangeInvalid, error) {
	out := new(TallyContractGatewayChangeInvalid)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayChangeInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayChangeTooEarly represents a GatewayChangeTooEarly error raised by the TallyContract contract.
type TallyContractGatewayChangeTooEarly struct {
	ExecutableAt *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeTooEarly(uint256 executableAt)
func TallyContractGatewayChangeTooEarlyErrorID() common.Hash {
	return common.HexToHash("0xfc02ec4cc5e87f26cc239f068cc304ec258355f9f5d38c1d97420634aad4a968")
}

// UnpackGatewayChangeTooEarlyError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeTooEarly(uint256 executableAt)
func (tallyContract *TallyContract) UnpackGatewayChangeTooEarlyError(raw []byte) (*TallyContractGatewayChangeTooEarly, error) {
	out := new(TallyContractGatewayChangeTooEarly)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayChangeTooEarly", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayChangeTooLate represents a GatewayChangeTooLate error raised by the TallyContract contract.
type TallyContractGatewayChangeTooLate struct {
	ExecutableUntil *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeTooLate(uint256 executableUntil)
func TallyContractGatewayChangeTooLateErrorID() common.Hash {
	return common.HexToHash("0xfac8639c286b18dd6f3900cbfa558571b5e2e72eb565b1c5353667a98ab3602a")
}

// UnpackGatewayChangeTooLateError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeTooLate(uint256 executableUntil)
func (tallyContract *TallyContract) UnpackGatewayChangeTooLateError(raw []byte) (*TallyContractGatewayChangeTooLate, error) {
	out := new(TallyContractGatewayChangeTooLate)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayChangeTooLate", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayChangeUnknown represents a GatewayChangeUnknown error raised by the TallyContract contract.
type TallyContractGatewayChangeUnknown struct {
	Change [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayChangeUnknown(bytes32 change)
func TallyContractGatewayChangeUnknownErrorID() common.Hash {
	return common.HexToHash("0xb434d851c4cc5d3d0f0dd82548c6daadfbeb5cdaa27878c7fd0c2f493bc04368")
}

// UnpackGatewayChangeUnknownError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayChangeUnknown(bytes32 change)
func (tallyContract *TallyContract) UnpackGatewayChangeUnknownError(raw []byte) (*TallyContractGatewayChangeUnknown, error) {
	out := new(TallyContractGatewayChangeUnknown)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayChangeUnknown", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayDataNotWritten represents a GatewayDataNotWritten error raised by the TallyContract contract.
type TallyContractGatewayDataNotWritten struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayDataNotWritten()
func TallyContractGatewayDataNotWrittenErrorID() common.Hash {
	return common.HexToHash("0xee05551b1dfbf13e80cfc626c6cf93000e1f03611e1b7629031f7c60da7d7bf4")
}

// UnpackGatewayDataNotWrittenError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayDataNotWritten()
func (tallyContract *TallyContract) UnpackGatewayDataNotWrittenError(raw []byte) (*TallyContractGatewayDataNotWritten, error) {
	out := new(TallyContractGatewayDataNotWritten)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayDataNotWritten", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayKeyExists represents a GatewayKeyExists error raised by the TallyContract contract.
type TallyContractGatewayKeyExists struct {
	KeyId [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayKeyExists(bytes32 keyId)
func TallyContractGatewayKeyExistsErrorID() common.Hash {
	return common.HexToHash("0x9297905fda9de72d079c0038d58a74b10e06bb005a01d3dd4037eb144df3d79b")
}

// UnpackGatewayKeyExistsError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayKeyExists(bytes32 keyId)
func (tallyContract *TallyContract) UnpackGatewayKeyExistsError(raw []byte) (*TallyContractGatewayKeyExists, error) {
	out := new(TallyContractGatewayKeyExists)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayKeyExists", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayKeyStatus represents a GatewayKeyStatus error raised by the TallyContract contract.
type TallyContractGatewayKeyStatus struct {
	KeyId  [32]byte
	Status uint8
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayKeyStatus(bytes32 keyId, uint8 status)
func TallyContractGatewayKeyStatusErrorID() common.Hash {
	return common.HexToHash("0x3d7004cefd3cdcbe1e74970d77bbf89a05f71165409038d47a835d58a5297c6d")
}

// UnpackGatewayKeyStatusError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayKeyStatus(bytes32 keyId, uint8 status)
func (tallyContract *TallyContract) UnpackGatewayKeyStatusError(raw []byte) (*TallyContractGatewayKeyStatus, error) {
	out := new(TallyContractGatewayKeyStatus)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayKeyStatus", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayKeyTooEarly represents a GatewayKeyTooEarly error raised by the TallyContract contract.
type TallyContractGatewayKeyTooEarly struct {
	ActivatableAt *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayKeyTooEarly(uint256 activatableAt)
func TallyContractGatewayKeyTooEarlyErrorID() common.Hash {
	return common.HexToHash("0x740d3022e92a0dc2d6934ae4b9b6ecf5d2af1cc20b3362caeab7ee07b7f74c31")
}

// UnpackGatewayKeyTooEarlyError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayKeyTooEarly(uint256 activatableAt)
func (tallyContract *TallyContract) UnpackGatewayKeyTooEarlyError(raw []byte) (*TallyContractGatewayKeyTooEarly, error) {
	out := new(TallyContractGatewayKeyTooEarly)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayKeyTooEarly", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayNotGovernor represents a GatewayNotGovernor error raised by the TallyContract contract.
type TallyContractGatewayNotGovernor struct {
	Caller common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNotGovernor(address caller)
func TallyContractGatewayNotGovernorErrorID() common.Hash {
	return common.HexToHash("0x35ed8471ac6d0209858ea3ef5fc49586fc715ee5db18bcf9e1acf35f5d8559c0")
}

// UnpackGatewayNotGovernorError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNotGovernor(address caller)
func (tallyContract *TallyContract) UnpackGatewayNotGovernorError(raw []byte) (*TallyContractGatewayNotGovernor, error) {
	out := new(TallyContractGatewayNotGovernor)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayNotGovernor", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayNothingToWithdraw represents a GatewayNothingToWithdraw error raised by the TallyContract contract.
type TallyContractGatewayNothingToWithdraw struct {
	Account common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayNothingToWithdraw(address account)
func TallyContractGatewayNothingToWithdrawErrorID() common.Hash {
	return common.HexToHash("0x769fc1e79828c6a3b49b2d611be1a9797139aa68f1c6793d2913817c001277a6")
}

// UnpackGatewayNothingToWithdrawError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayNothingToWithdraw(address account)
func (tallyContract *TallyContract) UnpackGatewayNothingToWithdrawError(raw []byte) (*TallyContractGatewayNothingToWithdraw, error) {
	out := new(TallyContractGatewayNothingToWithdraw)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayNothingToWithdraw", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayOnlyScheduled represents a GatewayOnlyScheduled error raised by the TallyContract contract.
type TallyContractGatewayOnlyScheduled struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayOnlyScheduled()
func TallyContractGatewayOnlyScheduledErrorID() common.Hash {
	return common.HexToHash("0x858770cad86ec8e4d0bfb4dcb44e191e0c5d420f21b672660e126243af0403dd")
}

// UnpackGatewayOnlyScheduledError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayOnlyScheduled()
func (tallyContract *TallyContract) UnpackGatewayOnlyScheduledError(raw []byte) (*TallyContractGatewayOnlyScheduled, error) {
	out := new(TallyContractGatewayOnlyScheduled)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayOnlyScheduled", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayPrecompileFailed represents a GatewayPrecompileFailed error raised by the TallyContract contract.
type TallyContractGatewayPrecompileFailed struct {
	Precompile common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayPrecompileFailed(address precompile)
func TallyContractGatewayPrecompileFailedErrorID() common.Hash {
	return common.HexToHash("0xe69f8cb4fd90c6142f040a00d13f7c75ebc9777b29993653db9f0e3110f38be1")
}

// UnpackGatewayPrecompileFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayPrecompileFailed(address precompile)
func (tallyContract *TallyContract) UnpackGatewayPrecompileFailedError(raw []byte) (*TallyContractGatewayPrecompileFailed, error) {
	out := new(TallyContractGatewayPrecompileFailed)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayPrecompileFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayRefundAddressMissing represents a GatewayRefundAddressMissing error raised by the TallyContract contract.
type TallyContractGatewayRefundAddressMissing struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayRefundAddressMissing()
func TallyContractGatewayRefundAddressMissingErrorID() common.Hash {
	return common.HexToHash("0x1573aa6c479157dcc65aff02251dc6d8f17a76499c4597ad395122d633ec7fd5")
}

// UnpackGatewayRefundAddressMissingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayRefundAddressMissing()
func (tallyContract *TallyContract) UnpackGatewayRefundAddressMissingError(raw []byte) (*TallyContractGatewayRefundAddressMissing, error) {
	out := new(TallyContractGatewayRefundAddressMissing)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayRefundAddressMissing", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewaySeatTaken represents a GatewaySeatTaken error raised by the TallyContract contract.
type TallyContractGatewaySeatTaken struct {
	Seat *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewaySeatTaken(uint256 seat)
func TallyContractGatewaySeatTakenErrorID() common.Hash {
	return common.HexToHash("0xd2f95b32d4b971d5f99e92ca47eb5e21a7fb47ca2c0e164d590d61dd5634e905")
}

// UnpackGatewaySeatTakenError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewaySeatTaken(uint256 seat)
func (tallyContract *TallyContract) UnpackGatewaySeatTakenError(raw []byte) (*TallyContractGatewaySeatTaken, error) {
	out := new(TallyContractGatewaySeatTaken)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewaySeatTaken", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewaySettingInvalid represents a GatewaySettingInvalid error raised by the TallyContract contract.
type TallyContractGatewaySettingInvalid struct {
	Setting string
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewaySettingInvalid(string setting)
func TallyContractGatewaySettingInvalidErrorID() common.Hash {
	return common.HexToHash("0x70414bbff8448ab060f26bdbbac96317f65662caf694f76deaf2e9b76589ac21")
}

// UnpackGatewaySettingInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewaySettingInvalid(string setting)
func (tallyContract *TallyContract) UnpackGatewaySettingInvalidError(raw []byte) (*TallyContractGatewaySettingInvalid, error) {
	out := new(TallyContractGatewaySettingInvalid)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewaySettingInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTallyCallbackFailed represents a GatewayTallyCallbackFailed error raised by the TallyContract contract.
type TallyContractGatewayTallyCallbackFailed struct {
	Tally [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTallyCallbackFailed(bytes32 tally)
func TallyContractGatewayTallyCallbackFailedErrorID() common.Hash {
	return common.HexToHash("0xcbce828bf65ff4d3f843295deeebc7eef424d6adf067082923e7b02d638d0d8d")
}

// UnpackGatewayTallyCallbackFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTallyCallbackFailed(bytes32 tally)
func (tallyContract *TallyContract) UnpackGatewayTallyCallbackFailedError(raw []byte) (*TallyContractGatewayTallyCallbackFailed, error) {
	out := new(TallyContractGatewayTallyCallbackFailed)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTallyCallbackFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTallyClosed represents a GatewayTallyClosed error raised by the TallyContract contract.
type TallyContractGatewayTallyClosed struct {
	Tally [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTallyClosed(bytes32 tally)
func TallyContractGatewayTallyClosedErrorID() common.Hash {
	return common.HexToHash("0x14a99dca55d4bdfef6bc6c4b03965c5695407f234e8b86d8593e14fb30e08438")
}

// UnpackGatewayTallyClosedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTallyClosed(bytes32 tally)
func (tallyContract *TallyContract) UnpackGatewayTallyClosedError(raw []byte) (*TallyContractGatewayTallyClosed, error) {
	out := new(TallyContractGatewayTallyClosed)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTallyClosed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTallyExists represents a GatewayTallyExists error raised by the TallyContract contract.
type TallyContractGatewayTallyExists struct {
	Tally [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTallyExists(bytes32 tally)
func TallyContractGatewayTallyExistsErrorID() common.Hash {
	return common.HexToHash("0x1524d02c1d1f25de0fd0f186f5fef01b0be0a60fbd2f7dd072558e50853b2a26")
}

// UnpackGatewayTallyExistsError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTallyExists(bytes32 tally)
func (tallyContract *TallyContract) UnpackGatewayTallyExistsError(raw []byte) (*TallyContractGatewayTallyExists, error) {
	out := new(TallyContractGatewayTallyExists)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTallyExists", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTallyFull represents a GatewayTallyFull error raised by the TallyContract contract.
type TallyContractGatewayTallyFull struct {
	Tally [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTallyFull(bytes32 tally)
func TallyContractGatewayTallyFullErrorID() common.Hash {
	return common.HexToHash("0xca447be52eb34b85795f2c9611a7b362bb9875c5c550855dbbcdca820553706d")
}

// UnpackGatewayTallyFullError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTallyFull(bytes32 tally)
func (tallyContract *TallyContract) UnpackGatewayTallyFullError(raw []byte) (*TallyContractGatewayTallyFull, error) {
	out := new(TallyContractGatewayTallyFull)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTallyFull", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTallyKeyInvalid represents a GatewayTallyKeyInvalid error raised by the TallyContract contract.
type TallyContractGatewayTallyKeyInvalid struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTallyKeyInvalid()
func TallyContractGatewayTallyKeyInvalidErrorID() common.Hash {
	return common.HexToHash("0x08095f6f506d82d272109a84ef67a2bcc19b40d82002658637f32169bf391f73")
}

// UnpackGatewayTallyKeyInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTallyKeyInvalid()
func (tallyContract *TallyContract) UnpackGatewayTallyKeyInvalidError(raw []byte) (*TallyContractGatewayTallyKeyInvalid, error) {
	out := new(TallyContractGatewayTallyKeyInvalid)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTallyKeyInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTallyKeyPublic represents a GatewayTallyKeyPublic error raised by the TallyContract contract.
type TallyContractGatewayTallyKeyPublic struct {
	KeyId [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTallyKeyPublic(bytes32 keyId)
func TallyContractGatewayTallyKeyPublicErrorID() common.Hash {
	return common.HexToHash("0x2bfaa6130e9db1a9a1570d52ca133a63d9cba72f88016a4a6848c7b6fdafc137")
}

// UnpackGatewayTallyKeyPublicError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTallyKeyPublic(bytes32 keyId)
func (tallyContract *TallyContract) UnpackGatewayTallyKeyPublicError(raw []byte) (*TallyContractGatewayTallyKeyPublic, error) {
	out := new(TallyContractGatewayTallyKeyPublic)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTallyKeyPublic", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTallyNotPending represents a GatewayTallyNotPending error raised by the TallyContract contract.
type TallyContractGatewayTallyNotPending struct {
	Tally [32]byte
	State uint8
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTallyNotPending(bytes32 tally, uint8 state)
func TallyContractGatewayTallyNotPendingErrorID() common.Hash {
	return common.HexToHash("0x9cdca32576913aa9751e07d89a743d988dd3d27c8ed8b23eb3a339f0c70e6dae")
}

// UnpackGatewayTallyNotPendingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTallyNotPending(bytes32 tally, uint8 state)
func (tallyContract *TallyContract) UnpackGatewayTallyNotPendingError(raw []byte) (*TallyContractGatewayTallyNotPending, error) {
	out := new(TallyContractGatewayTallyNotPending)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTallyNotPending", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTallyNothingToRetry represents a GatewayTallyNothingToRetry error raised by the TallyContract contract.
type TallyContractGatewayTallyNothingToRetry struct {
	Tally [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTallyNothingToRetry(bytes32 tally)
func TallyContractGatewayTallyNothingToRetryErrorID() common.Hash {
	return common.HexToHash("0x7bf048e2520ad38b20110ce5ebd073fea19e78d81419bd434fb9b9c5541b802c")
}

// UnpackGatewayTallyNothingToRetryError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTallyNothingToRetry(bytes32 tally)
func (tallyContract *TallyContract) UnpackGatewayTallyNothingToRetryError(raw []byte) (*TallyContractGatewayTallyNothingToRetry, error) {
	out := new(TallyContractGatewayTallyNothingToRetry)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTallyNothingToRetry", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTallyPending represents a GatewayTallyPending error raised by the TallyContract contract.
type TallyContractGatewayTallyPending struct {
	Tally [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTallyPending(bytes32 tally)
func TallyContractGatewayTallyPendingErrorID() common.Hash {
	return common.HexToHash("0x436b9b25069d314eddf4c437dea79321be68d256db49cd1d4a3dd11cc52dd166")
}

// UnpackGatewayTallyPendingError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTallyPending(bytes32 tally)
func (tallyContract *TallyContract) UnpackGatewayTallyPendingError(raw []byte) (*TallyContractGatewayTallyPending, error) {
	out := new(TallyContractGatewayTallyPending)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTallyPending", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTooFewBallots represents a GatewayTooFewBallots error raised by the TallyContract contract.
type TallyContractGatewayTooFewBallots struct {
	Tally [32]byte
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTooFewBallots(bytes32 tally)
func TallyContractGatewayTooFewBallotsErrorID() common.Hash {
	return common.HexToHash("0xe1e47386af58db55b000905f905592d167aaab855869769bddade2c3d5a9748d")
}

// UnpackGatewayTooFewBallotsError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTooFewBallots(bytes32 tally)
func (tallyContract *TallyContract) UnpackGatewayTooFewBallotsError(raw []byte) (*TallyContractGatewayTooFewBallots, error) {
	out := new(TallyContractGatewayTooFewBallots)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTooFewBallots", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTotalInvalid represents a GatewayTotalInvalid error raised by the TallyContract contract.
type TallyContractGatewayTotalInvalid struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTotalInvalid()
func TallyContractGatewayTotalInvalidErrorID() common.Hash {
	return common.HexToHash("0x865aa0d8f633111595705ed7bffe1979f215cdf293e71cfeab12336ecb8d33c7")
}

// UnpackGatewayTotalInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTotalInvalid()
func (tallyContract *TallyContract) UnpackGatewayTotalInvalidError(raw []byte) (*TallyContractGatewayTotalInvalid, error) {
	out := new(TallyContractGatewayTotalInvalid)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTotalInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayTransferFailed represents a GatewayTransferFailed error raised by the TallyContract contract.
type TallyContractGatewayTransferFailed struct {
	Account common.Address
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayTransferFailed(address account)
func TallyContractGatewayTransferFailedErrorID() common.Hash {
	return common.HexToHash("0x53085c6db6e73a20df9f1d261c1bdd5409ffec0be538a217b512b21cd29d2ad1")
}

// UnpackGatewayTransferFailedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayTransferFailed(address account)
func (tallyContract *TallyContract) UnpackGatewayTransferFailedError(raw []byte) (*TallyContractGatewayTransferFailed, error) {
	out := new(TallyContractGatewayTransferFailed)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayTransferFailed", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayUnderpriced represents a GatewayUnderpriced error raised by the TallyContract contract.
type TallyContractGatewayUnderpriced struct {
	Paid   *big.Int
	Needed *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayUnderpriced(uint256 paid, uint256 needed)
func TallyContractGatewayUnderpricedErrorID() common.Hash {
	return common.HexToHash("0xdf6ad79f3030ded44719fc67825c229b3c1980e87c58877fa0c766683862ef43")
}

// UnpackGatewayUnderpricedError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayUnderpriced(uint256 paid, uint256 needed)
func (tallyContract *TallyContract) UnpackGatewayUnderpricedError(raw []byte) (*TallyContractGatewayUnderpriced, error) {
	out := new(TallyContractGatewayUnderpriced)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayUnderpriced", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractGatewayWeightInvalid represents a GatewayWeightInvalid error raised by the TallyContract contract.
type TallyContractGatewayWeightInvalid struct {
	Weight *big.Int
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error GatewayWeightInvalid(uint256 weight)
func TallyContractGatewayWeightInvalidErrorID() common.Hash {
	return common.HexToHash("0x7e65fb6939d17ab50df671b5cfed2ad3ae4329c72152a619a9eda88e7885a063")
}

// UnpackGatewayWeightInvalidError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error GatewayWeightInvalid(uint256 weight)
func (tallyContract *TallyContract) UnpackGatewayWeightInvalidError(raw []byte) (*TallyContractGatewayWeightInvalid, error) {
	out := new(TallyContractGatewayWeightInvalid)
	if err := tallyContract.abi.UnpackIntoInterface(out, "GatewayWeightInvalid", raw); err != nil {
		return nil, err
	}
	return out, nil
}

// TallyContractReentrancyGuardReentrantCall represents a ReentrancyGuardReentrantCall error raised by the TallyContract contract.
type TallyContractReentrancyGuardReentrantCall struct {
}

// ErrorID returns the hash of canonical representation of the error's signature.
//
// Solidity: error ReentrancyGuardReentrantCall()
func TallyContractReentrancyGuardReentrantCallErrorID() common.Hash {
	return common.HexToHash("0x3ee5aeb571de7fc460830b4d0017439a1ca56fb0bc39062227ade4fe4a24c1ca")
}

// UnpackReentrancyGuardReentrantCallError is the Go binding used to decode the provided
// error data into the corresponding Go error struct.
//
// Solidity: error ReentrancyGuardReentrantCall()
func (tallyContract *TallyContract) UnpackReentrancyGuardReentrantCallError(raw []byte) (*TallyContractReentrancyGuardReentrantCall, error) {
	out := new(TallyContractReentrancyGuardReentrantCall)
	if err := tallyContract.abi.UnpackIntoInterface(out, "ReentrancyGuardReentrantCall", raw); err != nil {
		return nil, err
	}
	return out, nil
}
