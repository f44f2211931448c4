package org.candour.application.cases.returns;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.ReturnReadCheck;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.returns.DraftAnswerRow;
import org.candour.application.common.store.returns.DraftReturnRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessRules;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.participants.RequestMessage;
import org.candour.engine.tasks.Chase;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.proof.ByteString;

/** Builds return views for people at the agency concerned. Other callers get empty results. */
record ReturnViewBuilder(RequestContext request, RequestContext.OpenedCase opened) {

  /**
   * Returns whether the caller represents this agency, is neither in the business unit nor a
   * scrutineer, and has no outstanding declarations.
   */
  private boolean represents(String agency) {
    return request.caller().agencies().contains(agency)
        && !request.caller().inBusinessUnit()
        && !request.caller().scrutineer()
        && !new AccessRules(opened.caseFile(), opened.assessment())
            .onlyLeadsContact(request.person())
        && opened.undeclared().isEmpty();
  }

  /** Returns the status of the step, if it requires a return from this agency. */
  Optional<StepStatus> stepStatus(ReturnLocator locator) {
    return represents(locator.agency()) ? asked(locator) : Optional.empty();
  }

  private Optional<StepStatus> asked(ReturnLocator locator) {
    return step(locator.review(), locator.step())
        .map(step -> step.owedBy(Optional.of(locator.agency())))
        .filter(step -> step.agencies().contains(locator.agency()));
  }

  /** Returns a return that the caller may upload. The business unit gets it without the draft. */
  Optional<ReturnView> forUpload(ReturnLocator locator) {
    Optional<ReturnView> found =
        request.caller().canManageCases() && opened.undeclared().isEmpty()
            ? asked(locator).map(status -> view(locator, status).withoutDraft())
            : of(locator);
    return found.filter(ReturnView::takesUpload);
  }

  private Optional<StepStatus> step(String review, String step) {
    return opened
        .assessment()
        .review(review)
        .flatMap((ReviewStatus reviewStatus) -> reviewStatus.step(step))
        .filter(stepStatus -> stepStatus.step() instanceof Step.Obligation)
        .filter(stepStatus -> stepStatus.step().owner() instanceof Owner.ByAgency)
        .filter(
            stepStatus ->
                stepStatus.state() == State.OPEN
                    || stepStatus.state() == State.MET
                    || stepStatus.overtaken());
  }

  /**
   * Returns the caller's agency that owes a return in a step, preferring one that has not yet
   * answered.
   */
  Optional<String> agency(String reference, String review, String step) {
    List<String> askedAgencies =
        request.caller().agencies().stream()
            .sorted()
            .filter(a -> stepStatus(new ReturnLocator(reference, review, step, a)).isPresent())
            .toList();
    return askedAgencies.stream()
        .filter(a -> step(review, step).filter(s -> s.byAgency().containsKey(a)).isEmpty())
        .findFirst()
        .or(() -> askedAgencies.stream().findFirst());
  }

  Optional<ReturnView> of(ReturnLocator locator) {
    return stepStatus(locator).map(status -> view(locator, status));
  }

  private ReturnView view(ReturnLocator locator, StepStatus status) {
    boolean needsApproval = ((Step.Obligation) status.step()).agreedFirst();
    return new ReturnView(
        new CaseViewBuilder(request).ofCase(opened),
        locator,
        request.framework().register().agencyName(locator.agency()),
        status,
        status.step().questions().stream().filter(this::appliesToCase).toList(),
        requestMessage(locator),
        saved(locator).stream().map(this::toSavedAnswer).toList(),
        entry(locator).map(known -> sent(known, status, locator)),
        approval(locator),
        needsApproval ? colleagues(locator.agency()) : List.of(),
        chosen(locator).map(ReturnViewBuilder::option),
        new DerivedCase(opened.caseFile(), opened.assessment())
            .promiseFor(
                Chase.code(locator.review(), locator.step(), locator.agency()), request.today()));
  }

  private boolean appliesToCase(PathwayQuestion question) {
    String anyOption = question.onlyFor().stream().findFirst().orElse("");
    return question.applies(anyOption, opened.assessment().facts());
  }

  private List<ReturnView.Colleague> colleagues(String agency) {
    AgencyColleagueFinder finder = new AgencyColleagueFinder(request, opened);
    return finder.of(agency).stream()
        .map(person -> new ReturnView.Colleague(person, request.labelOf(person)))
        .toList();
  }

  private static String option(DraftAnswerRow row) {
    return ((Value.Choice) JournalFormat.readValue(row.content().array())).option();
  }

  private Optional<ReturnView.Approval> approval(ReturnLocator locator) {
    return request
        .repository(DraftReturnRepository.class)
        .findApproval(request.partnership(), locator.of(opened.row().id()))
        .map(
            row ->
                new ReturnView.Approval(
                    name(row.writer()),
                    name(row.manager()),
                    row.at(),
                    row.manager().equals(request.person()),
                    row.answer(),
                    row.handedBack().map(ByteString::utf8)));
  }

  private Optional<String> requestMessage(ReturnLocator locator) {
    Journal readable =
        AccessEngine.visibility(opened.caseFile(), opened.assessment(), request.person())
            .withoutRestricted()
            .asOf(request.now());
    return RequestMessage.of(
            new ReviewStepKey(locator.review(), locator.step()), locator.agency(), readable)
        .text();
  }

  /** Returns the draft's answers to questions. */
  List<DraftAnswerRow> saved(ReturnLocator locator) {
    return draft(locator).stream().filter(row -> !row.field().equals(ReturnView.CHOSEN)).toList();
  }

  /** Returns the draft's selected response. */
  Optional<DraftAnswerRow> chosen(ReturnLocator locator) {
    return draft(locator).stream().filter(row -> row.field().equals(ReturnView.CHOSEN)).findFirst();
  }

  private List<DraftAnswerRow> draft(ReturnLocator locator) {
    return request
        .repository(DraftReturnRepository.class)
        .of(request.partnership(), locator.of(opened.row().id()));
  }

  private ReturnView.Saved toSavedAnswer(DraftAnswerRow row) {
    return new ReturnView.Saved(
        row.field(),
        JournalFormat.readValue(row.content().array()),
        name(row.person()),
        row.at(),
        row.number());
  }

  private String name(PersonId person) {
    return request.data().nameOf(person);
  }

  /** Returns the agency's submission, unless it was withdrawn or the step has to be repeated. */
  Optional<KnownEntry> entry(ReturnLocator locator) {
    boolean answered =
        step(locator.review(), locator.step())
            .filter(step -> step.byAgency().containsKey(locator.agency()))
            .isPresent();
    return !answered ? Optional.empty() : last(locator);
  }

  private Optional<KnownEntry> last(ReturnLocator locator) {
    return opened
        .journal()
        .entries()
        .asOf(request.now())
        .active()
        .filter(known -> known.event() instanceof StepDone stepDone && isOf(stepDone, locator))
        .reduce((first, last) -> last);
  }

  private static boolean isOf(StepDone stepDone, ReturnLocator locator) {
    return stepDone.review().equals(locator.review())
        && stepDone.step().equals(locator.step())
        && stepDone.agency().equals(Optional.of(locator.agency()));
  }

  private ReturnView.Sent sent(KnownEntry known, StepStatus status, ReturnLocator locator) {
    return new ReturnView.Sent(
        known.sequence(),
        name(known.entry().metadata().by().person()),
        known.happened(),
        status.byAgency().getOrDefault(locator.agency(), ""),
        new ReturnReadCheck(request, opened, locator.review())
            .firstReadSince(known.entry().metadata().recorded(), locator.agency()));
  }
}
