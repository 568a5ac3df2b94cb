internal import Foundation
package import ListCRDT

extension CivilDate {
    /// The date on this device's clock.
    package static var today: CivilDate {
        CivilDate(
            milliseconds: ReplicaStore.systemClock(),
            clocksAheadSeconds: TimeZone.current.secondsFromGMT())
    }
}
