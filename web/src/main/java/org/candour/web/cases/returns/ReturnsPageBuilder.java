package org.candour.web.cases.returns;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.Respondents;
import org.candour.domain.body.Organisation;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.text.NameComparator;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;

/**
 * Builds the Returns tab from the reviews that the user reads in full.
 *
 * @param respondents who can respond for each agency; empty outside the business unit
 * @param lastEmailed when each task was last emailed, by its code
 */
public record ReturnsPageBuilder(
    CaseView view,
    Map<String, Respondents> respondents,
    Map<String, Instant> lastEmailed,
    boolean mailServer) {
  private static final int MAX_CONTACTS_SHOWN = 2;

  ReturnsPage build(Optional<RequestConfirmation> confirmation) {
    List<ReturnsPage.Section> sections = new ArrayList<>();
    for (ReviewStatus review : view.assessment().reviews()) {
      if (view.reads(review.review())) {
        String current = RequestTarget.of(review, "").stepId();
        review.steps().stream()
            .filter(step -> step.step().owner() instanceof Owner.ByAgency)
            .filter(step -> step.step().id().equals(current) || hasBegun(step))
            .forEach(step -> sections.add(section(review, step)));
      }
    }
    return new ReturnsPage(
        CaseHeader.of(view, ReturnUrls.TAB),
        confirmation.stream().toList(),
        sections,
        view.caller().canChangeCases() && !mailServer,
        view.accessManagement().canManage() ? caseUrl() + "/access" : "");
  }

  private static boolean hasBegun(StepStatus step) {
    return step.state() == StepStatus.State.OPEN
        || !step.byAgency().isEmpty()
        || (step.overtaken() && !step.agencies().isEmpty());
  }

  private LocalDate today() {
    return LondonTime.dayOf(view.assessment().about());
  }

  private String caseUrl() {
    return CaseHeader.url(view.caller(), view.reference());
  }

  /** Builds the table of one step, which the case overview also shows. */
  public ReturnsPage.Section section(ReviewStatus review, StepStatus step) {
    List<ReturnRow> rows =
        step.agencies().stream()
            .map(agency -> row(review, step, agency))
            .sorted(
                Comparator.comparing(ReturnRow::status)
                    .thenComparing(ReturnRow::name, NameComparator.UK))
            .toList();
    long received = rows.stream().filter(row -> row.status().isAnswered()).count();
    boolean canAsk =
        view.caller().canChangeCases()
            && review.closed().isEmpty()
            && step.state() != StepStatus.State.NOT_ASKED;
    boolean several = rows.stream().filter(row -> !row.chase().isEmpty()).count() > 1;
    return new ReturnsPage.Section(
        step.step().id(),
        review.type().name() + ": " + step.step().name(),
        heading(review, step.step(), received, rows.size()),
        rows,
        ReturnUrls.request(view, review.review()),
        canAsk ? ReturnUrls.request(view, review.review(), step.step().id()) : "",
        several && mailServer ? "Remind all outstanding agencies" : "");
  }

  /** A step after the decision is named, so that it is not mistaken for the earlier returns. */
  private String heading(ReviewStatus review, Step step, long received, int asked) {
    boolean followsDecision =
        ReviewOutcome.of(review)
            .filter(outcome -> review.type().precedes(outcome.decision().step().id(), step.id()))
            .isPresent();
    if (asked == 0) {
      return "Agency returns";
    }
    String count = ": " + received + " of " + asked;
    return followsDecision ? step.name() + count : "Agency returns" + count + " received";
  }

  private ReturnRow row(ReviewStatus review, StepStatus step, String agency) {
    String name = view.framework().register().agencyName(agency);
    Respondents people = respondents.getOrDefault(agency, Respondents.NONE);
    if (step.byAgency().containsKey(agency)) {
      return answered(
          review,
          step,
          agency,
          name,
          respondents.containsKey(agency) ? contacts(people) : List.of());
    }
    Optional<StepDeadline> due =
        step.owedBy(Optional.of(agency)).due().stream()
            .filter(deadline -> deadline.isOpen() && !deadline.target())
            .min(StepDeadline.SOONEST);
    boolean overdue =
        due.filter(deadline -> deadline.state() == StepDeadline.State.OVERDUE).isPresent();
    ReturnRow.Status status =
        switch (step.state()) {
          case OPEN -> overdue ? ReturnRow.Status.OVERDUE : ReturnRow.Status.OUTSTANDING;
          case WAITS -> ReturnRow.Status.NOT_SENT;
          default -> ReturnRow.Status.NOT_NEEDED;
        };
    boolean chaseable = view.caller().canChangeCases() && step.state() == StepStatus.State.OPEN;
    boolean needsContact = needsContact(people, mailServer);
    return new ReturnRow(
        agency,
        name,
        contacts(people),
        status,
        due.flatMap(StepDeadline::day)
            .map(day -> CaseDates.due(day, today()))
            .orElse(status == ReturnRow.Status.NOT_NEEDED ? "" : "No due date"),
        lastContact(review, step, agency),
        "",
        chaseable && !needsContact ? chaseLabel(overdue) : "",
        chaseable && needsContact
            ? ReturnUrls.chase(view, review.review(), step.step().id(), agency)
            : "");
  }

  /** Without a mail server any contact will do, since they have to be telephoned anyway. */
  static boolean needsContact(Respondents respondents, boolean mailServer) {
    return mailServer ? !respondents.hasEmailContact() : ReturnRow.contacts(respondents).isEmpty();
  }

  private String chaseLabel(boolean overdue) {
    if (!mailServer) {
      return "Record a chase";
    }
    return overdue ? "Chase" : "Remind";
  }

  private List<String> contacts(Respondents people) {
    List<String> all = ReturnRow.contacts(people);
    List<String> shown = new ArrayList<>(all.stream().limit(MAX_CONTACTS_SHOWN).toList());
    if (all.size() > shown.size()) {
      shown.add("and " + (all.size() - shown.size()) + " more");
    }
    if (all.isEmpty() && view.caller().canManageCases()) {
      shown.add("No contact");
    }
    people
        .organisation()
        .flatMap(Organisation::telephone)
        .ifPresent(number -> shown.add("Main number " + number));
    return shown;
  }

  private ReturnRow answered(
      ReviewStatus review, StepStatus step, String agency, String name, List<String> contacts) {
    Optional<JournalEntry> entry =
        view.history().stream()
            .filter(
                candidate ->
                    candidate.event() instanceof ProgressEvent.StepDone done
                        && done.review().equals(review.review())
                        && done.step().equals(step.step().id())
                        && done.agency().equals(Optional.of(agency)))
            .reduce((earlier, later) -> later);
    boolean nil =
        entry
            .flatMap(found -> ((ProgressEvent.StepDone) found.event()).answer())
            .filter(((Step.Obligation) step.step())::needsNoDetails)
            .isPresent();
    return new ReturnRow(
        agency,
        name,
        contacts,
        nil ? ReturnRow.Status.NIL : ReturnRow.Status.RECEIVED,
        entry.map(found -> CaseDates.brief(found.metadata().happened().day(), today())).orElse(""),
        step.byAgency().getOrDefault(agency, ""),
        entry
            .filter(found -> !nil)
            .map(found -> caseUrl() + "/history#entry-" + found.sequence())
            .orElse(""),
        "",
        "");
  }

  private String lastContact(ReviewStatus review, StepStatus step, String agency) {
    Optional<String> chased =
        view.history().stream()
            .filter(
                entry ->
                    entry.event() instanceof AgencyEvent.AgenciesAsked asked
                        && asked.again()
                        && asked.review().equals(review.review())
                        && asked.step().equals(step.step().id())
                        && asked.agencies().contains(agency))
            .map(entry -> entry.metadata().recorded())
            .max(Comparator.naturalOrder())
            .map(at -> "Chased " + CaseDates.brief(LondonTime.dayOf(at), today()));
    Optional<String> emailed =
        Optional.ofNullable(
                lastEmailed.get(review.review() + "/" + step.step().id() + "/agency:" + agency))
            .map(at -> "Last emailed " + CaseDates.brief(LondonTime.dayOf(at), today()));
    return Stream.concat(chased.stream(), emailed.stream()).collect(Collectors.joining(". "));
  }
}
