package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.Ids;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Authority;

/**
 * Emails about the conflicts of interest that no task in a case can point out. They name no one,
 * and never the record that a conflict came from.
 */
public record ConflictNotifier(MailEnqueuer context) {
  private static final String KEY_PREFIX = "conflict#";

  private static final String REFERRER = KEY_PREFIX + "referrer";
  private static final String UNMANAGED = KEY_PREFIX + "unmanaged";

  /** Belongs to no case, because it goes to people who cannot open the one that it is about. */
  private static final String ADD_COLLEAGUE = "conflicts/add-colleague";

  /**
   * Tells the business unit and the scrutineer if none of the unit can now open a case.
   *
   * @param sequence the entry that records the conflict
   */
  public void ifUnmanaged(String caseId, long sequence, AccessRecord access) {
    Authority authority = context.authority();
    Set<PersonId> unit = authority.businessUnitMembers();
    String occurrence = Long.toString(sequence);
    if (!access.excluded().keySet().containsAll(unit)) {
      return;
    }
    List<PersonId> scrutineers =
        context.reachablePeople().stream().filter(authority::isScrutineer).toList();
    context.enqueue(scrutineers, MailKind.YOURS, caseId, UNMANAGED, occurrence);
    context.enqueue(
        unit,
        MailKind.YOURS,
        Ids.ofPartnership(context.partnership()),
        ADD_COLLEAGUE,
        caseId + "/" + occurrence);
  }

  /** Tells the referrer's colleagues in the business unit, so that they can decide. */
  public void referrerNotExcluded(String caseId, PersonId referrer) {
    List<PersonId> others =
        context.authority().businessUnitMembers().stream()
            .filter(person -> !person.equals(referrer))
            .toList();
    context.enqueue(others, MailKind.YOURS, caseId, REFERRER, "once");
  }

  static boolean isInCase(String about) {
    return about.startsWith(KEY_PREFIX);
  }

  static boolean asksForColleague(String about) {
    return about.equals(ADD_COLLEAGUE);
  }

  /** Drops what an earlier release queued about a copy, which the case's task now covers. */
  static Optional<MailItem> render(String about, String reference) {
    return switch (about) {
      case UNMANAGED ->
          Optional.of(
              MailItem.of(
                  MailKind.YOURS,
                  "Action needed: No one in the business unit can open a case (" + reference + ")",
                  "Everyone in the business unit has a conflict of interest in case "
                      + reference
                      + ". We have asked them to add another person to manage it. Its deadlines are running.",
                  MailItem.Link.to("Open the case", "cases", reference)));
      case REFERRER ->
          Optional.of(
              MailItem.of(
                  MailKind.YOURS,
                  "Action needed: Decide whether a referrer can see their case (" + reference + ")",
                  "The person who entered case "
                      + reference
                      + " has a conflict of interest in a referral or case about the same person or family."
                      + " They can still open this one. Record the conflict if it applies here too.",
                  MailItem.Link.to("Check who can see the case", "cases", reference, "access")));
      default -> Optional.empty();
    };
  }

  static MailItem renderRequestForColleague() {
    return MailItem.of(
        MailKind.YOURS,
        "Action needed: No one in the business unit can open a case",
        "Everyone in the business unit has a conflict of interest in a case. Another person must be"
            + " added to the business unit to manage it. Its deadlines are running.",
        MailItem.Link.to("Add a person", "people"));
  }
}
