package org.candour.wording;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.criteria.Value;
import org.candour.engine.people.Held;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.form.Field;
import org.candour.framework.Framework;
import org.candour.journal.ChangeKind;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AccountConfirmationRequested;
import org.candour.journal.Happening.Appointed;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.journal.Happening.AppointmentEnded.Because;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.DatabaseRestored;
import org.candour.journal.Happening.HoldPlaced;
import org.candour.journal.Happening.HowToReach;
import org.candour.journal.Happening.InvitationAccepted;
import org.candour.journal.Happening.InvitationWithdrawn;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.PersonInvited;
import org.candour.journal.Happening.PersonNamed;
import org.candour.journal.Happening.ProgramTold;
import org.candour.journal.Happening.RetentionEnded;
import org.candour.journal.Happening.SampleDrawn;
import org.candour.journal.Happening.ValuesErased;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Describes the entries of a partnership's journal, using people's current names.
 *
 * @param names the names by person id
 * @param history all entries, since later ones withdraw earlier ones
 */
public record PeopleEntryWords(
    Framework framework, Roster roster, Map<String, String> names, List<Entry> history) {
  private static final List<String> NOT_DECLARED =
      List.of(
          PersonNamed.NAME,
          PersonNamed.ADDRESS,
          AccountConfirmationRequested.NAME,
          AccountConfirmationRequested.ADDRESS,
          HowToReach.TELEPHONE,
          HowToReach.COVERED_BY,
          HowToReach.COVERED_FROM,
          HowToReach.COVERED_UNTIL,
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
          HowToReach.TELEPHONE,
          "Telephone",
          HowToReach.COVERED_BY,
          "Who covers for them",
          HowToReach.COVERED_FROM,
          "From when",
          HowToReach.COVERED_UNTIL,
          "Until when",
          "reason",
          "Reason",
          "why",
          "Reason");

  /** Describes an entry in full. */
  public EntryWords of(Entry entry) {
    String name = names.get(entry.stamp().by().person().value());
    String capacity = entry.stamp().by().capacity();
    return new EntryWords(
        entry,
        title(entry),
        says(entry.what()),
        name == null ? capacity : name + ", " + capacity,
        answers(entry.what()),
        withdrawal(entry)
            .map(e -> "Withdrawn by entry " + e.place() + ", and counts no more.")
            .or(() -> closures().answer(entry))
            .stream()
            .toList());
  }

  /** Returns an entry's title. */
  public String title(Entry entry) {
    Happening what = entry.what();
    if (what instanceof PersonNamed it) {
      return "Name recorded: " + name(it.person());
    }
    Optional<String> invitation = invitation(what).or(() -> accountRequests().title(what));
    if (invitation.isPresent()) {
      return invitation.get();
    }
    if (what instanceof Appointed it) {
      return name(it.person()) + " appointed: " + FrameworkNames.holding(framework, it.holding());
    }
    if (what instanceof AppointmentEnded it) {
      return roster
          .appointment(it.appointment())
          .map(Held::appointment)
          .map(a -> name(a.person()) + " ends: " + FrameworkNames.holding(framework, a.holding()))
          .orElse("An appointment ends");
    }
    if (what instanceof SampleDrawn it) {
      return "A sample of "
          + (it.withheld() ? "" : drawn(it) + " of " + it.population() + " ")
          + "cases drawn for an audit";
    }
    if (what instanceof ValuesErased) {
      return "Personal answers erased";
    }
    if (what instanceof OfRecord it) {
      String whose = it.person().map(this::name).orElse("");
      return what instanceof RetentionEnded
          ? "Somebody who had left was erased as past their time"
          : (what instanceof HoldPlaced ? "Put on hold: " : "Hold lifted: ") + whose;
    }
    if (what instanceof DatabaseRestored) {
      return "Restored from a backup";
    }
    if (what instanceof ProgramTold it) {
      return it.server() + (it.told() ? " is told of changes" : " is told of changes no more");
    }
    Optional<String> policy = PolicyEntryWords.title(what);
    if (policy.isPresent()) {
      return policy.get();
    }
    return what instanceof Corrected it
        ? "Entry " + it.place() + " withdrawn"
        : closures().title(what).orElse("Recorded");
  }

  private Optional<String> invitation(Happening what) {
    if (what instanceof PersonInvited it) {
      return Optional.of("Invited: " + name(it.person()));
    }
    if (what instanceof InvitationAccepted it) {
      return Optional.of(name(it.person()) + " came in by their invitation");
    }
    if (what instanceof InvitationWithdrawn it) {
      return Optional.of("Invitation withdrawn: " + name(it.person()));
    }
    return what instanceof HowToReach it
        ? Optional.of("How to reach " + name(it.person()))
        : Optional.empty();
  }

  private AccountRequestWords accountRequests() {
    return new AccountRequestWords(roster, names);
  }

  private ClosureWords closures() {
    return new ClosureWords(history);
  }

  private static int drawn(SampleDrawn it) {
    return Math.min(it.size(), it.population());
  }

  private String name(PersonId person) {
    return names.getOrDefault(person.value(), person.value());
  }

  private List<String> says(Happening what) {
    if (what instanceof PersonNamed it) {
      Value name = it.answers().getOrDefault(PersonNamed.NAME, new Value.Erased());
      List<String> says = new ArrayList<>();
      says.add(
          name.words()
              + (InvitedPerson.is(it.person())
                  ? ", who was invited."
                  : ", known to the sign-in as " + it.person() + "."));
      Optional.ofNullable(it.answers().get(PersonNamed.ADDRESS))
          .ifPresent(address -> says.add("Work email address: " + address.open().words() + "."));
      return says;
    }
    if (what instanceof PersonInvited) {
      return List.of("By a link that works once. Until they come in they hold nothing.");
    }
    if (what instanceof InvitationAccepted it) {
      return List.of(
          "The sign-in knows them as "
              + it.person()
              + ". They hold from then on what was appointed for them.");
    }
    if (what instanceof InvitationWithdrawn) {
      return List.of("Their link works no more.");
    }
    if (what instanceof HowToReach it) {
      return it.answers().isEmpty() ? List.of("Nothing is said any more.") : reach(it);
    }
    if (what instanceof Appointed it) {
      return List.of(
          "For "
              + FrameworkNames.agency(framework, it.agency())
              + ". "
              + dates(it.from(), it.until())
              + ".");
    }
    if (what instanceof AppointmentEnded it) {
      return List.of(
          (it.atOnce() ? "At once, on " : "Last day ") + Civil.words(it.until()) + ".",
          because(it.because()) + ".");
    }
    if (what instanceof SampleDrawn it) {
      String drawn =
          "From the "
              + new SamplingFrame(it.from(), it.to(), it.concept()).words()
              + ", by the seed "
              + it.seed()
              + ".";
      return it.withheld()
          ? List.of(drawn, "How many they are, and from how many, is not shown to you.")
          : List.of(drawn);
    }
    if (what instanceof ValuesErased it) {
      return it.erased().stream()
          .map(e -> label(e.field()) + ", in entry " + e.place() + ".")
          .toList();
    }
    if (what instanceof OfRecord) {
      return what instanceof HoldPlaced
          ? List.of("Nothing that is known of them can be erased.")
          : List.of();
    }
    if (what instanceof DatabaseRestored it) {
      return restored(it);
    }
    if (what instanceof ProgramTold it) {
      return it.told() ? told(it) : List.of("Nothing is sent to it from now on.");
    }
    Optional<List<String>> account = accountRequests().details(what);
    if (account.isPresent()) {
      return account.get();
    }
    Optional<List<String>> policy = PolicyEntryWords.says(what, this::name);
    if (policy.isPresent()) {
      return policy.get();
    }
    return closures()
        .title(what)
        .map(its -> closures().says(what).stream().toList())
        .orElse(List.of("It was entered by mistake."));
  }

  private static List<String> told(ProgramTold it) {
    return Stream.concat(
            Stream.of("Another program gets the reference and a link, and nothing else, when:"),
            Arrays.stream(ChangeKind.values())
                .filter(kind -> it.kinds().contains(kind.code()))
                .map(kind -> kind.says() + "."))
        .toList();
  }

  private static List<String> restored(DatabaseRestored it) {
    List<String> says = new ArrayList<>();
    says.add("The backup was made on " + Civil.words(it.backup()) + ".");
    says.add("What was recorded after it is not here any more. Record it again.");
    if (it.lost() > 0) {
      says.add(
          (it.lost() == it.kept() + 1
                  ? "Signed head " + it.lost() + " was lost."
                  : "Signed heads " + (it.kept() + 1) + " to " + it.lost() + " were lost.")
              + " SHA-256 of the last: "
              + it.hash()
              + ".");
    }
    return says;
  }

  private List<String> reach(HowToReach it) {
    return Stream.of(
            HowToReach.TELEPHONE,
            HowToReach.COVERED_BY,
            HowToReach.COVERED_FROM,
            HowToReach.COVERED_UNTIL)
        .flatMap(
            field ->
                Optional.ofNullable(it.answers().get(field))
                    .map(value -> label(field) + ": " + words(field, value) + ".")
                    .stream())
        .toList();
  }

  private static String dates(LocalDate from, Optional<LocalDate> until) {
    return "From "
        + Civil.words(from)
        + until.map(u -> " until " + Civil.words(u)).orElse(", for as long as nobody ends it");
  }

  /** Describes why an appointment ended. */
  public static String because(Because reason) {
    return switch (reason) {
      case LEFT -> "They no longer work for the organisation";
      case MOVED -> "They have other duties now";
      case TERM_OVER -> "The time they were appointed for is over";
      case STOOD_DOWN -> "They give it up";
      case REMOVED -> "They may not hold it any longer";
      case OTHER -> "Something else";
    };
  }

  private List<AnswerWords> answers(Happening what) {
    Map<String, Value> said = what.answers();
    List<AnswerWords> lines = new ArrayList<>();
    for (Field field : framework.appointmentAsks().values()) {
      Optional.ofNullable(said.get(field.id()))
          .ifPresent(value -> lines.add(AnswerWords.of(field, value)));
    }
    Optional.ofNullable(said.get("reason"))
        .or(() -> Optional.ofNullable(said.get("why")))
        .ifPresent(reason -> lines.add(new AnswerWords("Reason", reason.words())));
    said.keySet().stream()
        .filter(id -> !framework.appointmentAsks().containsKey(id))
        .filter(id -> !NOT_DECLARED.contains(id))
        .sorted()
        .forEach(
            id ->
                lines.add(new AnswerWords(id, said.getOrDefault(id, new Value.Erased()).words())));
    return lines;
  }

  /** Returns the label of an answer. */
  public String label(String field) {
    Field asked = framework.appointmentAsks().get(field);
    return asked == null ? LABELS.getOrDefault(field, field) : asked.label();
  }

  /** Formats an answer's value. */
  public String words(String field, Value value) {
    Field asked = framework.appointmentAsks().get(field);
    if (field.equals(HowToReach.COVERED_BY) && value.open() instanceof Value.Text by) {
      return names.getOrDefault(by.text(), by.text());
    }
    return asked == null ? value.open().words() : asked.words(value);
  }

  private Optional<Entry> withdrawal(Entry entry) {
    return history.stream()
        .filter(e -> e.what() instanceof Corrected it && it.place() == entry.place())
        .filter(Entry::effective)
        .findFirst();
  }
}
