package org.candour.web.reviews.reports;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.reviews.reports.ReportView;
import org.candour.application.reviews.reports.SignerChoice;
import org.candour.domain.form.Option;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * View model of where a report is in its sign-off, and to whom it can be sent.
 *
 * @param title names the signer, if there is only one
 * @param status a sentence on where the report is
 * @param notable whether its writer needs the status: it is not simply a draft that they can send
 * @param absences a sentence for each signer who is away
 * @param usual those it can be sent to without a reason; empty if the user cannot send it now
 * @param standIns those it can be redirected to, starting with anyone who is covering
 * @param awaited the id of the person who has to sign it off now; may be empty
 * @param reader the user's own id
 * @param emptySections the names of the optional sections that are empty
 */
public record SignOffPanel(
    String title,
    String status,
    boolean notable,
    String requestedChanges,
    String redirectionReason,
    List<String> absences,
    List<Option> usual,
    List<Option> standIns,
    String awaited,
    String reader,
    List<String> emptySections,
    CommentsPanel comments) {

  static SignOffPanel of(ReportView report) {
    SignerChoice choice = report.signerChoice();
    boolean canSubmit = report.canSubmit();
    return new SignOffPanel(
        choice.usual().size() == 1
            ? "Sign-off by " + report.nameOf(choice.usual().get(0))
            : "Sign-off",
        status(report),
        !canSubmit
            || choice.usual().isEmpty()
            || report.status().signOffLapsed()
            || report.submission().isPresent(),
        report.requestedChanges().orElse(""),
        report.redirectionReason().orElse(""),
        absences(report),
        canSubmit
            ? choice.usual().stream().map(person -> option(report, person)).toList()
            : List.of(),
        canSubmit
            ? choice.standIns().stream()
                .sorted(
                    Comparator.comparing((PersonId person) -> coveredBy(report, person).isEmpty())
                        .thenComparing(report::nameOf))
                .map(person -> option(report, person))
                .toList()
            : List.of(),
        report.status().awaitedChair().map(PersonId::value).orElse(""),
        report.reader().value(),
        report.emptySections().stream().map(section -> section.template().name()).toList(),
        CommentsPanel.of(report));
  }

  /** Names the empty sections in a sentence, which is itself empty if there are none. */
  public String emptyNotice() {
    return emptySections.isEmpty()
        ? ""
        : Sentence.and(emptySections.stream().map(name -> "“" + name + "”").toList())
            + Plural.choose(emptySections.size(), " is", " are")
            + " empty. You can still send the report.";
  }

  /** Returns everyone it can be sent to. Those who are away come after those who can stand in. */
  public List<Option> people() {
    return (absences.isEmpty()
            ? Stream.concat(usual.stream(), standIns.stream())
            : Stream.concat(standIns.stream(), usual.stream()))
        .toList();
  }

  /** Whether to ask who signs, rather than only offer to change it. */
  public boolean asksWho() {
    return usual.size() > 1 || (!standIns.isEmpty() && !(absences.isEmpty() && awaited.isEmpty()));
  }

  /** Whether it can be sent to someone who does not have it now. */
  public boolean offersAnother() {
    return people().stream().anyMatch(person -> !person.id().equals(awaited));
  }

  /** Whether the user is the only usual signer. */
  public boolean onlySelf() {
    return usual.size() == 1 && usual.get(0).id().equals(reader);
  }

  private static List<String> absences(ReportView report) {
    Optional<PersonId> awaited = report.status().awaitedChair();
    return awaited.map(List::of).orElse(report.signers()).stream()
        .filter(person -> report.signOff().isEmpty() || report.outdated())
        .filter(person -> !person.equals(report.reader()))
        .flatMap(
            person ->
                awayUntil(report, person)
                    .map(day -> report.nameOf(person) + " is away until " + day + ".")
                    .stream())
        .toList();
  }

  private static Optional<String> awayUntil(ReportView report, PersonId person) {
    return Optional.ofNullable(report.signerChoice().absences().get(person))
        .map(away -> LondonTime.format(away.until()));
  }

  private static Optional<PersonId> coveredBy(ReportView report, PersonId standIn) {
    return report.signerChoice().absences().entrySet().stream()
        .filter(absence -> absence.getValue().by().equals(Optional.of(standIn)))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static Option option(ReportView report, PersonId person) {
    String name = report.labelOf(person);
    return new Option(
        person.value(),
        awayUntil(report, person)
            .map(day -> "Wait for " + name + " (away until " + day + ")")
            .or(
                () ->
                    coveredBy(report, person)
                        .map(away -> name + ", who is covering for " + report.nameOf(away)))
            .orElse(name));
  }

  private static String status(ReportView report) {
    if (report.signOff().isPresent()) {
      ReportView.Act signOff = report.signOff().get();
      return "Signed off by "
          + signOff.name()
          + " on "
          + day(signOff)
          + "."
          + (report.isReadyToSend()
              ? ""
              : " The decision has changed since, so it needs a new sign-off before it can be sent.");
    }
    if (report.returned().isPresent()) {
      ReportView.Act returned = report.returned().get();
      return returned.name() + " asked for changes on " + day(returned) + ".";
    }
    Optional<PersonId> chair = report.status().awaitedChair();
    if (chair.isPresent()) {
      String sent = "Sent to " + report.nameOf(chair.get()) + " for sign-off.";
      return report.signers().contains(chair.get())
          ? sent
          : sent + " They can no longer sign it off.";
    }
    if (!report.decided()) {
      return "The report can be sent for sign-off once the decision is final.";
    }
    return report.status().signOffLapsed()
        ? "The report has changed since it was signed off, so it needs a new sign-off."
        : "This draft has not been sent for sign-off.";
  }

  static String day(ReportView.Act act) {
    return LondonTime.format(LondonTime.dayOf(act.at()));
  }
}
