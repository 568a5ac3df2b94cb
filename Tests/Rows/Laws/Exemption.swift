/// A stated limit under which a law is not held against a wish. README.md has each with its count.
package enum Exemption: Int, CaseIterable, Sendable {
    case removalIsAmbiguous, removalRacesRepair, editRacesRemoval
    case lostConflict, undoUncoversAmount, tickLosesToUntick
}
