package org.candour.web.cases.returns;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.returns.CaseReturns;
import org.candour.application.cases.returns.ReceivedReturn;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.domain.body.Organisation;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ChaseText;
import org.candour.web.cases.DueLabel;
import org.candour.web.cases.LateWorkLine;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.cases.questions.QuestionList;
import org.candour.web.common.Link;
import org.candour.web.work.waiting.WaitingUrls;
import org.jspecify.annotations.Nullable;

/**
 * Builds the table of each step's returns.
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

  /**
   * Builds the Returns tab from the reviews that the user reads in full.
   *
   * @param selected the return to open; if empty, the first of the latest step that has any
   * @param page the page of its chronology
   */
  ReturnsPage build(
      Optional<RequestConfirmation> confirmation,
      List<FileView> files,
      CaseQuestions questions,
      Optional<AgencyReturn> selected,
      int page) {
    CaseReturns returns = new CaseReturns(view, files);
    List<ReturnsPage.Group> groups = new ArrayList<>();
    Optional<AgencyReturn> open = selected.or(this::firstReceived);
    boolean anyBegun =
        view.assessment().reviews().stream()
            .flatMap(review -> review.steps().stream())
            .anyMatch(step -> step.step().owner() instanceof Owner.ByAgency && hasBegun(step));
    for (ReviewStatus review : view.assessment().reviews()) {
      if (view.reads(review.review())) {
        // Returns that cannot be requested yet would be an empty section beside the live ones.
        String upcoming = anyBegun ? "" : RequestTarget.of(view, review, "").stepId();
        review.steps().stream()
            .filter(step -> step.step().owner() instanceof Owner.ByAgency)
            .filter(
                step ->
                    hasBegun(step)
                        || step.step().id().equals(upcoming)
                        || review.openRequestFor(step.step().id()).isPresent())
            .forEach(step -> groups.add(group(review, step, returns, open, page)));
      }
    }
    return new ReturnsPage(
        CaseHeader.of(view, ReturnUrls.TAB),
        confirmation.stream().toList(),
        groups,
        QuestionList.of(questions, open),
        late(),
        earlier(returns),
        view.caller().canChangeCases() && !mailServer,
        view.accessManagement().canManage() ? caseUrl() + "/access" : "");
  }

  private List<LateWorkLine> late() {
    return view.assessment().reviews().stream()
        .filter(review -> view.reads(review.review()))
        .flatMap(review -> review.lateWork().stream())
        .filter(due -> due.agency().isPresent())
        .map(due -> LateWorkLine.of(due, view))
        .toList();
  }

  private List<ReturnsPage.Earlier> earlier(CaseReturns returns) {
    return view.assessment().reviews().stream()
        .filter(review -> view.readsReturnsOf(review.review()))
        .flatMap(review -> returns.earlier(review).stream())
        .map(
            sent ->
                new ReturnsPage.Earlier(
                    sent.agencyName()
                        + ": "
                        + sent.of().duty().name()
                        + ", "
                        + brief(sent.entry().happened().day()),
                    ReturnCard.ofEarlier(sent)))
        .toList();
  }

  private Optional<AgencyReturn> firstReceived() {
    return view.assessment().reviews().stream()
        .filter(review -> view.reads(review.review()))
        .flatMap(review -> review.steps().stream().flatMap(step -> received(review, step).limit(1)))
        .reduce((earlier, later) -> later);
  }

  /** Full returns come before nil returns. */
  private Stream<AgencyReturn> received(ReviewStatus review, StepStatus step) {
    return inOrder(review, step).filter(found -> found.status().isAnswered());
  }

  private Stream<AgencyReturn> inOrder(ReviewStatus review, StepStatus step) {
    return AgencyReturn.of(review, step).stream()
        .sorted(
            Comparator.comparing(AgencyReturn::status)
                .thenComparing(this::name, NameComparator.UK));
  }

  private ReturnsPage.Group group(
      ReviewStatus review,
      StepStatus step,
      CaseReturns returns,
      Optional<AgencyReturn> open,
      int page) {
    Predicate<AgencyReturn> isOpen =
        found ->
            open.map(shown -> ReturnUrls.of(view, shown))
                .equals(Optional.of(ReturnUrls.of(view, found)));
    List<ReceivedReturn> received =
        received(review, step).flatMap(found -> returns.read(found).stream()).toList();
    List<AgencyReturn> managed = inOrder(review, step).filter(this::canChange).toList();
    return new ReturnsPage.Group(
        section(review, step),
        managed.stream()
            .filter(ReturnsPageBuilder::takesUpload)
            .findFirst()
            .map(owed -> ReturnUrls.wordForm(view, owed))
            .orElse(""),
        managed.stream()
            .flatMap(this::pending)
            .map(proposal -> ProposalCard.of(view, proposal))
            .toList(),
        inOrder(review, step).flatMap(this::contactsNeeded).toList(),
        received.stream()
            .map(
                sent ->
                    new ReturnsPage.ReceivedLine(
                        sent.agencyName(),
                        ReturnUrls.of(view, sent.of()),
                        summary(sent),
                        isOpen.test(sent.of())))
            .toList(),
        received.stream()
            .filter(sent -> isOpen.test(sent.of()))
            .map(sent -> ReturnCard.of(sent, ReturnUrls.of(view, sent.of()), page))
            .toList());
  }

  /** Returns a link to name another contact, for each reason that the agency needs one. */
  private Stream<Link> contactsNeeded(AgencyReturn of) {
    if (!view.caller().canChangeCases() || !of.needsContact(journal(), view.assessment())) {
      return Stream.empty();
    }
    String change = ReturnUrls.of(view, of) + "/change?do=contact";
    String needs = name(of) + " needs another contact";
    Respondents people = people(of);
    if (people.conflicted().isEmpty() && !canChange(of) && lacksContact(of)) {
      return Stream.of(Link.to(needs + " to reply to a question", change));
    }
    return people.conflicted().stream()
        .map(person -> Link.to(needs + ": " + person + " has a conflict of interest", change));
  }

  /** Whether the agency has no one to ask, or its named contact has gone. */
  private boolean lacksContact(AgencyReturn of) {
    List<PersonId> present =
        Stream.concat(people(of).people().stream(), people(of).invitees().stream())
            .map(OrganisationContact::person)
            .toList();
    return AccessRecord.of(journal())
        .representativesOf(of.agency())
        .contact()
        .map(named -> !present.contains(named))
        .orElse(present.isEmpty());
  }

  private String summary(ReceivedReturn sent) {
    List<String> parts = new ArrayList<>(List.of(brief(sent.entry().happened().day())));
    if (sent.hasFoundInformation()) {
      parts.add("nil return, then found information");
    } else if (sent.of().status() == AgencyReturn.Status.NIL_RETURN) {
      parts.add(sent.isUnconfirmed() ? "unconfirmed nil return" : "nil return");
    }
    parts.addAll(counts(sent));
    String warning = departures(sent.of());
    return String.join(", ", parts) + (warning.isEmpty() ? "" : ". " + warning);
  }

  private static List<String> counts(ReceivedReturn sent) {
    List<String> counts = new ArrayList<>();
    int events = sent.eventCount();
    int files = sent.fileCount();
    if (events > 0) {
      counts.add(Plural.count(events, "event"));
    }
    if (files > 0) {
      counts.add(Plural.count(files, "file"));
    }
    return counts;
  }

  /** Quotes each answer that the reader may see, and that is not the one that the policy needs. */
  private String departures(AgencyReturn of) {
    Map<String, Value> answers =
        of.submission(journal()).map(sent -> sent.event().answers()).orElse(Map.of());
    return of.duty().questions().stream()
        .filter(question -> question.isDeparture(answers))
        .map(PathwayQuestion::field)
        .flatMap(field -> quote(field, answers.get(field.id())).stream())
        .collect(Collectors.joining(" "));
  }

  private static Optional<String> quote(Field field, @Nullable Value answer) {
    return Optional.ofNullable(answer)
        .map(Value::open)
        .filter(value -> value instanceof Value.YesNo || value instanceof Value.Choice)
        .map(value -> "“" + field.label() + "” is answered “" + field.displayText(value) + "”.");
  }

  private static boolean hasBegun(StepStatus step) {
    return step.state() == StepStatus.State.OPEN
        || step.doneOutside()
        || !step.byAgency().isEmpty()
        || (step.isDone() && !step.agencies().isEmpty());
  }

  /** Builds the table of one step, which the case overview also shows. */
  public ReturnsPage.Section section(ReviewStatus review, StepStatus step) {
    List<ReturnRow> rows = inOrder(review, step).map(this::row).toList();
    long received = rows.stream().filter(row -> row.status().isAnswered()).count();
    boolean canAsk =
        view.caller().canChangeCases()
            && review.closed().isEmpty()
            && !step.doneOutside()
            && review.takesMoreAgencies(step);
    boolean several = rows.stream().filter(row -> row.actions().canAsk()).count() > 1;
    return new ReturnsPage.Section(
        step.step().id(),
        ReviewName.of(review) + ": " + step.step().name(),
        heading(review, step.step(), received, rows.size()),
        review.type().asksForReturn(step.step()),
        step.doneOutside(),
        rows,
        ReturnUrls.request(view, review.review()),
        canAsk ? ReturnUrls.request(view, review.review(), step.step().id()) : "",
        several);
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
    return followsDecision ? step.name() + count : "Returns" + count + " received";
  }

  private ReturnRow row(AgencyReturn of) {
    Optional<KnownEntry> closure = of.closure(journal());
    Optional<KnownEntry> settled = of.submission(journal()).or(() -> closure);
    Optional<LocalDate> asked =
        pending(of).flatMap(proposal -> proposal.until().stream()).findFirst();
    String note;
    if (closure.isPresent()) {
      note = ((ReturnEvent) closure.get().event()).text(ReturnEvent.REASON).orElse("");
    } else if (of.status().isAnswered()) {
      note = of.response(journal());
    } else {
      note = asked.map(day -> "Asked for " + brief(day)).orElseGet(() -> lastContact(of));
    }
    Optional<ReceivedReturn> sent = ReceivedReturn.of(view, of, List.of());
    return new ReturnRow(
        of.agency(),
        name(of),
        respondents.containsKey(of.agency()) || canChange(of) ? contacts(people(of)) : List.of(),
        of.status(),
        asked.isPresent(),
        of.review().type().audit().isPresent(),
        of.isUnconfirmed(journal()),
        of.hasFoundInformation(journal()),
        settled
            .map(entry -> (closure.isPresent() ? "Closed " : "") + brief(entry.happened().day()))
            .orElseGet(() -> due(of)),
        note,
        departures(of),
        sent.map(ReceivedReturn::author).orElse(""),
        sent.map(received -> String.join(", ", counts(received))).orElse(""),
        actions(of, closure));
  }

  private String due(AgencyReturn of) {
    return of.deadline()
        .flatMap(due -> due.late(view.assessment().about()))
        .map(late -> late + " overdue")
        .or(() -> of.dueDate().map(day -> CaseDates.due(day, today())))
        .or(() -> missed(of).map(day -> "Missed. First due " + brief(day)))
        .orElseGet(() -> of.status().isOwed() ? undated(of) : "");
  }

  private String undated(AgencyReturn of) {
    return DueLabel.needed(view, of.review(), of.duty().id())
        .map(DueLabel::text)
        .orElse("No due date");
  }

  /** Returns when a return that is no longer waited for was first due, if it was late by then. */
  private static Optional<LocalDate> missed(AgencyReturn of) {
    return Stream.concat(of.step().due().stream(), of.review().lateWork().stream())
        .filter(due -> of.status() == AgencyReturn.Status.CLOSED && due.wasLate())
        .filter(due -> due.met().isEmpty() && due.step().equals(of.duty().id()))
        .filter(due -> due.agency().equals(Optional.of(of.agency())))
        .flatMap(due -> due.firstDay().stream())
        .min(Comparator.naturalOrder());
  }

  private ReturnRow.Actions actions(AgencyReturn of, Optional<KnownEntry> closure) {
    String address = ReturnUrls.of(view, of);
    if (!canChange(of)) {
      return new ReturnRow.Actions(
          of.status().isAnswered() ? ReturnUrls.own(view, of).orElse(address) : "",
          false,
          List.of(),
          "",
          "",
          "",
          "",
          "",
          closure
              .filter(entry -> view.caller().canChangeCases())
              .map(entry -> caseUrl() + "/history/" + entry.sequence() + "/correct?field=withdrawn")
              .orElse(""));
    }
    boolean needsContact = needsContact(people(of));
    boolean uploads = takesUpload(of);
    return new ReturnRow.Actions(
        "",
        !needsContact && taskOf(of).isEmpty(),
        taskOf(of)
            .filter(task -> !ReturnRow.contacts(people(of)).isEmpty())
            .map(this::chaseLinks)
            .orElse(List.of()),
        needsContact ? address + "/change?do=contact" : "",
        of.takesQuestions() ? ReturnUrls.letter(view, of) : "",
        uploads ? ReturnUrls.upload(view, of) : "",
        uploads ? "" : ReturnUrls.record(view, of),
        address + "/change",
        "");
  }

  private static boolean takesUpload(AgencyReturn of) {
    return UploadedReturn.isPossible(of.review().type(), of.duty());
  }

  private boolean canChange(AgencyReturn of) {
    return view.caller().canChangeCases() && of.status().isOwed();
  }

  private Stream<ReturnProposal> pending(AgencyReturn of) {
    return ReturnProposal.latest(of, journal()).stream().filter(ReturnProposal::isPending);
  }

  /** Without a mail server any contact will do, since they have to be telephoned anyway. */
  private boolean needsContact(Respondents people) {
    return mailServer ? !people.hasEmailContact() : ReturnRow.contacts(people).isEmpty();
  }

  /** Returns the task of an agency that has been asked. A side duty has none until then. */
  private Optional<Task> taskOf(AgencyReturn of) {
    return view.tasks().stream()
        .map(VisibleTask::task)
        .filter(
            task ->
                task.review().equals(of.review().review()) && task.step().equals(of.duty().id()))
        .filter(task -> task.owner().agency().equals(Optional.of(of.agency())))
        .findFirst();
  }

  private List<Link> chaseLinks(Task task) {
    List<String> ids = List.of(WaitingItem.idOf(view.reference(), task.code()));
    return List.of(
        Link.to("Send a reminder", WaitingUrls.remind(view.caller(), ids, view.reference())),
        Link.to("Record a call", WaitingUrls.call(view.caller(), ids, view.reference())));
  }

  private List<String> contacts(Respondents people) {
    List<String> all = ReturnRow.contacts(people);
    List<String> shown = new ArrayList<>(all.stream().limit(MAX_CONTACTS_SHOWN).toList());
    if (all.size() > shown.size()) {
      shown.add("and " + (all.size() - shown.size()) + " more");
    }
    people.conflicted().forEach(person -> shown.add(person + " has a conflict of interest"));
    if (shown.isEmpty()) {
      shown.add("No contact");
    }
    people
        .organisation()
        .flatMap(Organisation::telephone)
        .ifPresent(number -> shown.add("Main number " + number));
    return shown;
  }

  private String lastContact(AgencyReturn of) {
    String task = of.review().review() + "/" + of.duty().id() + "/agency:" + of.agency();
    Optional<String> chased = ChaseText.inCase(view, task, of.status().isOwed());
    Optional<String> emailed =
        Optional.ofNullable(lastEmailed.get(task))
            .map(at -> "Last emailed " + brief(LondonTime.dayOf(at)));
    return Stream.concat(chased.stream(), emailed.stream()).collect(Collectors.joining(". "));
  }

  private Respondents people(AgencyReturn of) {
    return respondents.getOrDefault(of.agency(), Respondents.NONE);
  }

  private String name(AgencyReturn of) {
    return view.framework().register().agencyName(of.agency());
  }

  private Journal journal() {
    return Journal.of(view.history());
  }

  private String brief(LocalDate day) {
    return CaseDates.brief(day, today());
  }

  private LocalDate today() {
    return LondonTime.dayOf(view.assessment().about());
  }

  private String caseUrl() {
    return CaseHeader.url(view);
  }
}
