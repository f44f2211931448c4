package org.candour.engine.text;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded.Because;
import org.candour.domain.journal.ChangeKind;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.journal.InvitationEvent.AccountConfirmationRequested;
import org.candour.domain.journal.InvitationEvent.InvitationAccepted;
import org.candour.domain.journal.InvitationEvent.InvitationWithdrawn;
import org.candour.domain.journal.InvitationEvent.PersonInvited;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.journal.PersonEvent.ContactDetailsSet;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.journal.PrivacyDetail;
import org.candour.domain.journal.PrivacyEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.RestoreEvent.DatabaseRestored;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.RetentionEvent.HoldPlaced;
import org.candour.domain.journal.RetentionEvent.RetentionEnded;
import org.candour.domain.journal.SamplingEvent.SampleDrawn;
import org.candour.domain.journal.WebhookEvent.WebhookSwitched;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.scrutiny.SamplingFrame;

/**
 * Describes the entries of a partnership's journal, using people's current names.
 *
 * @param names the names by person id
 * @param history all entries, since later ones withdraw earlier ones
 */
public record PartnershipEntryFormatter(
    Framework framework, Roster roster, Map<String, String> names, List<JournalEntry> history) {
  private static final List<String> NOT_DECLARED =
      List.of(
          PersonNamed.NAME,
          PersonNamed.ADDRESS,
          AccountConfirmationRequested.NAME,
          AccountConfirmationRequested.ADDRESS,
          ContactDetailsSet.TELEPHONE,
          ContactDetailsSet.COVERED_BY,
          ContactDetailsSet.COVERED_FROM,
          ContactDetailsSet.COVERED_UNTIL,
          OrganisationEvent.OrganisationRecorded.MAILBOX,
          Corrected.WITHDRAWN,
          "reason",
          "why");

  private static final Map<String, String> LABELS =
      Map.of(
          PersonNamed.NAME,
          "Name",
          PersonNamed.ADDRESS,
          "Work email address",
          AccountConfirmationRequested.NAME,
          "Name on the account",
          AccountConfirmationRequested.ADDRESS,
          "Email address of the account",
          ContactDetailsSet.TELEPHONE,
          "Telephone",
          ContactDetailsSet.COVERED_BY,
          "Covered by",
          ContactDetailsSet.COVERED_FROM,
          "First day away",
          ContactDetailsSet.COVERED_UNTIL,
          "Last day away",
          "reason",
          "Reason",
          "why",
          "Reason");

  /** Describes an entry in full. */
  public FormattedEntry of(JournalEntry entry) {
    String name = names.get(entry.metadata().by().person().value());
    String capacity = entry.metadata().by().capacity();
    return new FormattedEntry(
        entry,
        title(entry),
        details(entry.event()),
        name == null ? capacity : name + ", " + capacity,
        answers(entry.event()),
        withdrawal(entry)
            .map(e -> "Withdrawn in entry " + e.sequence() + " and no longer in effect.")
            .or(() -> closures().approvalOutcome(entry))
            .stream()
            .toList(),
        entry.verdict().marks());
  }

  /** Returns an entry's title. */
  public String title(JournalEntry entry) {
    JournalEvent event = entry.event();
    if (event instanceof PersonNamed personNamed) {
      return "Name recorded: " + name(personNamed.person());
    }
    Optional<String> invitation = invitation(event).or(() -> accountRequests().title(event));
    if (invitation.isPresent()) {
      return invitation.get();
    }
    if (event instanceof Appointed appointed) {
      return name(appointed.person())
          + " appointed: "
          + FrameworkNames.holding(framework, appointed.holding());
    }
    if (event instanceof AppointmentEnded appointmentEnded) {
      return roster
          .appointment(appointmentEnded.appointment())
          .map(AppointmentStatus::appointment)
          .map(
              a ->
                  name(a.person())
                      + ", role ended: "
                      + FrameworkNames.holding(framework, a.holding()))
          .orElse("Role ended");
    }
    if (event instanceof OrganisationEvent.OrganisationRecorded organisation) {
      return OrganisationEntryFormatter.title(organisation);
    }
    if (event instanceof PublicReferralEvent referral) {
      return PublicReferralEntryFormatter.title(referral, this::name);
    }
    if (event instanceof PersonEvent.SessionsEnded ended) {
      return "Sessions ended: " + name(ended.person());
    }
    if (event instanceof PrivacyEvent) {
      return "Privacy notice saved";
    }
    if (event instanceof LogEvent.TaskChased) {
      return "A task outside any case was chased";
    }
    if (event instanceof HistoryEvent history) {
      return HistoryEntryFormatter.title(history);
    }
    if (event instanceof SampleDrawn sampleDrawn) {
      return "A sample of "
          + (sampleDrawn.withheld()
              ? ""
              : drawn(sampleDrawn) + " of " + sampleDrawn.population() + " ")
          + "cases chosen for an audit";
    }
    if (event instanceof ValuesErased) {
      return "Personal information erased";
    }
    if (event instanceof RetentionEvent retentionEvent) {
      String whose = retentionEvent.person().map(this::name).orElse("");
      if (event instanceof RetentionEnded) {
        return "A former user’s details were erased at the end of the retention period";
      }
      return (event instanceof HoldPlaced ? "Legal hold placed: " : "Legal hold lifted: ") + whose;
    }
    if (event instanceof DatabaseRestored) {
      return "Restored from a backup";
    }
    if (event instanceof WebhookSwitched programTold) {
      return programTold.server()
          + (programTold.enabled() ? " added as an integration" : " removed as an integration");
    }
    Optional<String> policy = PolicyEntryFormatter.title(event);
    if (policy.isPresent()) {
      return policy.get();
    }
    return event instanceof Corrected corrected
        ? "Entry " + corrected.sequence() + " withdrawn"
        : closures().title(event).orElse("Recorded");
  }

  private Optional<String> invitation(JournalEvent event) {
    if (event instanceof PersonInvited personInvited) {
      return Optional.of("Invited: " + name(personInvited.person()));
    }
    if (event instanceof InvitationAccepted invitationAccepted) {
      return Optional.of(name(invitationAccepted.person()) + " accepted their invitation");
    }
    if (event instanceof InvitationWithdrawn invitationWithdrawn) {
      return Optional.of("Invitation withdrawn: " + name(invitationWithdrawn.person()));
    }
    return event instanceof ContactDetailsSet howToReach
        ? Optional.of("Contact details updated: " + name(howToReach.person()))
        : Optional.empty();
  }

  private AccountRequestWords accountRequests() {
    return new AccountRequestWords(roster, names);
  }

  private ClosureEntryFormatter closures() {
    return new ClosureEntryFormatter(history);
  }

  private static int drawn(SampleDrawn sampleDrawn) {
    return Math.min(sampleDrawn.size(), sampleDrawn.population());
  }

  private String name(PersonId person) {
    return PersonNames.nameOf(names, person);
  }

  private List<String> details(JournalEvent event) {
    if (event instanceof PersonNamed personNamed) {
      Value name = personNamed.answers().getOrDefault(PersonNamed.NAME, new Value.Erased());
      List<String> sentences = new ArrayList<>();
      sentences.add(name.displayText() + accountClause(personNamed.person()));
      Optional.ofNullable(personNamed.answers().get(PersonNamed.ADDRESS))
          .ifPresent(
              address ->
                  sentences.add("Work email address: " + address.open().displayText() + "."));
      return sentences;
    }
    if (event instanceof PersonInvited invited) {
      return List.of(
          roster.movedBy(invited.person()).isPresent()
              ? "The link for their new account was replaced."
              : "The invitation link can be used once. They have no access until they accept it.");
    }
    if (event instanceof InvitationAccepted invitationAccepted) {
      return List.of(
          "Their account ID is "
              + invitationAccepted.person()
              + ". The roles in their invitation are now active.");
    }
    if (event instanceof InvitationWithdrawn) {
      return List.of("Their invitation link no longer works.");
    }
    if (event instanceof ContactDetailsSet howToReach) {
      return howToReach.answers().isEmpty()
          ? List.of("Telephone and cover details removed.")
          : contactDetails(howToReach);
    }
    if (event instanceof PersonEvent.SessionsEnded) {
      return List.of("They must sign in again. Their roles have not changed.");
    }
    if (event instanceof PrivacyEvent.PrivacyNoticeSaved notice) {
      return List.of(
          notice.published()
              ? "Anyone can read it."
              : "It is public only while the public page or public referral form is on.");
    }
    if (event instanceof HistoryEvent
        || event instanceof LogEvent
        || event instanceof PublicReferralEvent) {
      return List.of();
    }
    if (event instanceof OrganisationEvent.OrganisationRecorded organisation) {
      return OrganisationEntryFormatter.details(organisation, framework);
    }
    if (event instanceof Appointed appointed) {
      return List.of(
          "For "
              + FrameworkNames.agency(framework, appointed.agency())
              + ". "
              + dates(appointed.from(), appointed.until())
              + ".");
    }
    if (event instanceof AppointmentEnded appointmentEnded) {
      return List.of(
          (appointmentEnded.atOnce() ? "Ended immediately, on " : "End date: ")
              + LondonTime.format(appointmentEnded.until())
              + ".",
          endReasonText(appointmentEnded.because()) + ".");
    }
    if (event instanceof SampleDrawn sampleDrawn) {
      // Only the audit knows whether its dates are those of referrals or of a figure.
      SamplingFrame frame =
          new SamplingFrame(sampleDrawn.from(), sampleDrawn.to(), sampleDrawn.concept());
      String drawn =
          sampleDrawn.audit().map("For audit "::concat).orElse("From the " + frame.displayText())
              + ", using the seed "
              + sampleDrawn.seed()
              + ".";
      return sampleDrawn.withheld()
          ? List.of(drawn, "You cannot see the sample size or the total number of cases.")
          : List.of(drawn);
    }
    if (event instanceof ValuesErased valuesErased) {
      return valuesErased.erased().stream()
          .map(e -> label(e.field()) + ", in entry " + e.place() + ".")
          .toList();
    }
    if (event instanceof RetentionEvent) {
      return event instanceof HoldPlaced ? List.of("Their details cannot be erased.") : List.of();
    }
    if (event instanceof DatabaseRestored databaseRestored) {
      return restoreDetails(databaseRestored);
    }
    if (event instanceof WebhookSwitched programTold) {
      return programTold.enabled()
          ? webhookDetails(programTold)
          : List.of("It will receive no further notifications.");
    }
    Optional<List<String>> account = accountRequests().details(event);
    if (account.isPresent()) {
      return account.get();
    }
    Optional<List<String>> policy = PolicyEntryFormatter.details(event, this::name);
    if (policy.isPresent()) {
      return policy.get();
    }
    return closures()
        .title(event)
        .map(closureTitle -> closures().details(event).stream().toList())
        .orElse(List.of("It was entered by mistake."));
  }

  private static List<String> webhookDetails(WebhookSwitched programTold) {
    return Stream.concat(
            Stream.of("The integration receives only the case reference and a link when:"),
            Arrays.stream(ChangeKind.values())
                .filter(kind -> programTold.kinds().contains(kind.code()))
                .map(kind -> kind.description() + "."))
        .toList();
  }

  private static List<String> restoreDetails(DatabaseRestored databaseRestored) {
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "The records were restored as they were on "
            + LondonTime.format(databaseRestored.backup())
            + ".");
    sentences.add("Anything recorded after that was lost and must be entered again.");
    if (databaseRestored.lost() > 0) {
      sentences.add(
          (databaseRestored.lost() == databaseRestored.kept() + 1
                  ? "Signed head " + databaseRestored.lost() + " was lost."
                  : "Signed heads "
                      + (databaseRestored.kept() + 1)
                      + " to "
                      + databaseRestored.lost()
                      + " were lost.")
              + " SHA-256 of the last: "
              + databaseRestored.hash()
              + ".");
    }
    return sentences;
  }

  private List<String> contactDetails(ContactDetailsSet howToReach) {
    return Stream.of(
            ContactDetailsSet.TELEPHONE,
            ContactDetailsSet.COVERED_BY,
            ContactDetailsSet.COVERED_FROM,
            ContactDetailsSet.COVERED_UNTIL)
        .flatMap(
            field ->
                Optional.ofNullable(howToReach.answers().get(field))
                    .map(value -> label(field) + ": " + formatValue(field, value) + ".")
                    .stream())
        .toList();
  }

  private static String dates(LocalDate from, Optional<LocalDate> until) {
    return "From "
        + LondonTime.format(from)
        + until.map(u -> " until " + LondonTime.format(u)).orElse(", with no end date");
  }

  /** Describes why an appointment ended. */
  public static String endReasonText(Because reason) {
    return switch (reason) {
      case LEFT -> "They no longer work for the organisation";
      case MOVED -> "They have moved to a different role";
      case TERM_OVER -> "Their term has ended";
      case STOOD_DOWN -> "They have stepped down";
      case REMOVED -> "They are no longer eligible";
      case OTHER -> "Another reason";
    };
  }

  private List<FormattedAnswer> answers(JournalEvent event) {
    Map<String, Value> values = event.answers();
    List<FormattedAnswer> lines = new ArrayList<>();
    for (Field field : framework.appointmentQuestions().values()) {
      Optional.ofNullable(values.get(field.id()))
          .ifPresent(value -> lines.add(FormattedAnswer.of(field, value)));
    }
    Optional.ofNullable(values.get("reason"))
        .or(() -> Optional.ofNullable(values.get("why")))
        .ifPresent(reason -> lines.add(new FormattedAnswer("Reason", reason.displayText())));
    values.keySet().stream()
        .filter(id -> !framework.appointmentQuestions().containsKey(id))
        .filter(id -> !NOT_DECLARED.contains(id))
        .sorted()
        .forEach(
            id ->
                lines.add(
                    new FormattedAnswer(
                        label(id), values.getOrDefault(id, new Value.Erased()).displayText())));
    return lines;
  }

  /** Returns the label of an answer. */
  public String label(String field) {
    Optional<Field> ofReferrer = Referrer.field(field);
    if (ofReferrer.isPresent()) {
      return ofReferrer.get().label();
    }
    if (field.equals(OrganisationEvent.OrganisationRecorded.MAILBOX)) {
      return "Team mailbox";
    }
    if (field.equals(OrganisationEvent.OrganisationRecorded.NAME)) {
      return "Name";
    }
    if (field.equals(OrganisationEvent.OrganisationRecorded.LOCATION)) {
      return "Location";
    }
    Field asked = framework.appointmentQuestions().get(field);
    if (asked != null) {
      return asked.label();
    }
    return PrivacyDetail.of(field)
        .map(PrivacyDetail::label)
        .orElse(LABELS.getOrDefault(field, field));
  }

  /** Formats an answer's value. */
  public String formatValue(String field, Value value) {
    Field asked = framework.appointmentQuestions().get(field);
    if (field.equals(ContactDetailsSet.COVERED_BY) && value.open() instanceof Value.Text by) {
      return names.getOrDefault(by.text(), by.text());
    }
    return asked == null ? value.open().displayText() : asked.displayText(value);
  }

  private Optional<JournalEntry> withdrawal(JournalEntry entry) {
    return history.stream()
        .filter(
            e ->
                e.event() instanceof Corrected corrected
                    && corrected.sequence() == entry.sequence())
        .filter(JournalEntry::effective)
        .findFirst();
  }

  private String accountClause(PersonId person) {
    if (!InvitedPerson.isProvisional(person)) {
      return ", account ID " + person + ".";
    }
    return roster.movedBy(person).isPresent() ? ", for a new account." : ", who was invited.";
  }
}
