package org.candour.application.common.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.candour.application.common.command.StoredNames;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent.AccessRevoked;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AccessEvent.RepresentativeRemoved;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.journal.AgendaEvent.InvitationEnded;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.CommissionEvent.ReviewerRemoved;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.ContactEvent.ContactDetailsRecorded;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FamilyEvent.FamilyMemberChanged;
import org.candour.domain.journal.FamilyEvent.RelativeAdded;
import org.candour.domain.journal.InvitationEvent.InvitationWithdrawn;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PersonEvent.SessionsEnded;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.PublicReferralEvent.PublicReferralHandled;
import org.candour.domain.journal.RetentionEvent.HoldLifted;
import org.candour.domain.journal.RetentionEvent.HoldPlaced;
import org.candour.domain.journal.ReturnEvent.ReturnRestricted;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.journal.WebhookEvent.WebhookSwitched;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.FamilyFields;

/**
 * What the {@link RecoveryLog} keeps of an event that closes something to someone, or that uses up
 * a reference.
 *
 * @param key what it is about; a later protection with the same key in the same journal replaces it
 * @param lifted whether it only ends an earlier one
 * @param event the event without anything that was typed
 */
public record Protection(List<Object> key, boolean lifted, JournalEvent event) {
  /** The details that protect a person. The log says only whether each is set. */
  private static final List<String> FLAGS =
      List.of(
          FamilyFields.DO_NOT_CONTACT,
          ContactFields.SAFETY_WARNING,
          FamilyFields.HIDE_ADDRESS,
          ContactFields.LEFT_OUT,
          ContactFields.SUSPECTED);

  private static final Map<String, Function<JournalEvent, List<Protection>>> BY_KIND =
      Map.ofEntries(
          kind(CaseOpened.class, event -> set(event, "reference")),
          kind(ConflictDeclared.class, event -> set(event, "conflict", event.person())),
          kind(ConflictEnded.class, event -> lift(event, "conflict", event.person())),
          kind(ProtectionCarried.class, Protection::ofSource),
          kind(AccessRevoked.class, event -> set(event, "access", event.person())),
          kind(
              RepresentativeRemoved.class,
              event -> set(event, "part", event.agency(), event.person())),
          kind(ReviewerRemoved.class, event -> set(event, "reviewer", event.appointment())),
          kind(
              ReturnRestricted.class,
              event -> set(event, "return", event.review(), event.step(), event.agency())),
          kind(AppointmentEnded.class, event -> set(event, "appointment", event.appointment())),
          kind(InvitationWithdrawn.class, event -> set(event, "invitation", event.person())),
          kind(SessionsEnded.class, event -> set(event, "sessions", event.account())),
          kind(
              InterestDeclared.class,
              event -> set(event, "interest", event.meeting(), event.item(), event.person())),
          kind(
              InvitationEnded.class,
              event -> set(event, "guest", event.meeting(), event.item(), event.person())),
          kind(HoldPlaced.class, event -> set(event, "hold", event.meeting(), event.person())),
          kind(HoldLifted.class, event -> lift(event, "hold", event.meeting(), event.person())),
          kind(
              PublicReferralEvent.PublicReferralRedacted.class,
              event -> set(event, "redaction", event.reference(), event.places(), event.kept())),
          kind(WebhookSwitched.class, Protection::ofWebhook),
          kind(PublicReferralHandled.class, Protection::ofReferral),
          kind(
              PublicReferralEvent.ReferralConflictRecorded.class,
              event ->
                  List.of(
                      new Protection(
                          List.of("conflict", event.reference(), event.person()),
                          !event.conflicted(),
                          event))),
          kind(ContactEvent.ContactPaused.class, event -> set(event, "pause")),
          kind(ContactEvent.ContactResumed.class, event -> lift(event, "pause")),
          kind(Corrected.class, Protection::ofWithdrawal),
          kind(
              RelativeAdded.class,
              event ->
                  flags(new FamilyMemberChanged(event.member(), event.answers()), event.member())),
          kind(FamilyMemberChanged.class, event -> flags(event, event.member())),
          kind(ContactDetailsRecorded.class, event -> flags(event, event.member())));

  /** The stored names of the events that can hold a protection. */
  public static final Set<String> KINDS = BY_KIND.keySet();

  /** Those of the {@link #KINDS} that are copies when the service writes them. */
  public static final Set<String> COPIED_KINDS =
      Set.of(
          StoredNames.of(ConflictDeclared.class),
          StoredNames.of(PublicReferralEvent.ReferralConflictRecorded.class),
          StoredNames.of(FamilyMemberChanged.class),
          StoredNames.of(ContactDetailsRecorded.class));

  /** Returns an event's protections. Each one's own event gives that protection again. */
  public static List<Protection> in(JournalEvent event) {
    return BY_KIND.getOrDefault(StoredNames.of(event.getClass()), other -> List.of()).apply(event);
  }

  /** Whether the event's protections depend on its personal values. */
  static boolean needsValues(JournalEvent event) {
    return FLAGS.stream().anyMatch(event.answers()::containsKey);
  }

  private static <E extends JournalEvent>
      Map.Entry<String, Function<JournalEvent, List<Protection>>> kind(
          Class<E> type, Function<E, List<Protection>> reader) {
    return Map.entry(StoredNames.of(type), event -> reader.apply(type.cast(event)));
  }

  private static List<Protection> set(JournalEvent event, Object... key) {
    return List.of(new Protection(List.of(key), false, event.withAnswers(Map.of())));
  }

  private static List<Protection> lift(JournalEvent event, Object... key) {
    return List.of(new Protection(List.of(key), true, event.withAnswers(Map.of())));
  }

  /** A copied house or sentence is not logged, because a restore copies it again. */
  private static List<Protection> ofSource(ProtectionCarried event) {
    ProtectionKey.Type type = event.protection().type();
    return type == ProtectionKey.Type.HOUSE || type == ProtectionKey.Type.QUOTATION
        ? List.of()
        : set(event, "source", event.protection(), event.source());
  }

  private static List<Protection> ofWebhook(WebhookSwitched event) {
    return event.enabled()
        ? List.of()
        : set(
            new WebhookSwitched(event.webhook(), "", Set.of(), false), "webhook", event.webhook());
  }

  private static List<Protection> ofWithdrawal(Corrected event) {
    return event.field().equals(Corrected.WITHDRAWN)
        ? set(event, "entry", event.sequence())
        : List.of();
  }

  private static List<Protection> ofReferral(PublicReferralHandled event) {
    return switch (event.handling()) {
      case HOLD_PLACED -> set(event, "hold", event.reference());
      case HOLD_LIFTED -> lift(event, "hold", event.reference());
      case ACCEPTED, DECLINED -> set(event, "decision", event.reference());
      case ERASED -> lift(event, "decision", event.reference());
    };
  }

  private static List<Protection> flags(JournalEvent event, String member) {
    List<Protection> found = new ArrayList<>();
    for (String flag : FLAGS) {
      Value value = event.answers().get(flag);
      if (value != null && !(value.open() instanceof Value.Erased)) {
        boolean isSet =
            value.open() instanceof Value.Text || value.open().equals(new Value.YesNo(true));
        found.add(
            new Protection(
                List.of(flag, member),
                !isSet,
                event.withAnswers(Map.of(flag, new Value.YesNo(isSet)))));
      }
    }
    return found;
  }
}
