package org.candour.application.returns;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.journal.JournalFormat;
import org.candour.application.request.RequestContext;
import org.candour.application.store.returns.DraftAnswerRow;
import org.candour.application.store.returns.DraftReturnRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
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
        && !request.caller().runs()
        && !request.caller().scrutinises()
        && opened.undeclared().isEmpty();
  }

  /** Returns the status of the step, if it requires a return from this agency. */
  Optional<StepStatus> stepStatus(ReturnLocator at) {
    return represents(at.agency())
        ? step(at.review(), at.step())
            .map(step -> step.owedBy(Optional.of(at.agency())))
            .filter(step -> !step.due().isEmpty() || step.byAgency().containsKey(at.agency()))
        : Optional.empty();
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

  Optional<ReturnView> of(ReturnLocator at) {
    return stepStatus(at)
        .map(
            standing ->
                new ReturnView(
                    new CaseViewBuilder(request).ofCase(opened, Optional.empty()),
                    at,
                    request.caller().framework().register().agencyName(at.agency()),
                    standing,
                    standing.step().asks().stream()
                        .filter(
                            ask ->
                                ask.applies(
                                    ask.onlyFor().stream().findFirst().orElse(""),
                                    opened.assessment().facts()))
                        .toList(),
                    requestMessage(at),
                    saved(at).stream().map(this::toSavedAnswer).toList(),
                    entry(at).map(known -> sent(known, standing, at)),
                    approval(at),
                    ((Step.Obligation) standing.step()).agreedFirst()
                        ? new AgencyColleagueFinder(request, opened)
                            .of(at.agency()).stream()
                                .map(
                                    person ->
                                        new ReturnView.Colleague(person, name(person.value())))
                                .toList()
                        : List.of(),
                    chosen(at)
                        .map(
                            row ->
                                ((Value.Choice) JournalFormat.readValue(row.content().array()))
                                    .option())));
  }

  private Optional<ReturnView.Approval> approval(ReturnLocator at) {
    return request
        .tx()
        .repository(DraftReturnRepository.class)
        .findApproval(request.partnership(), at.of(opened.row().id()))
        .map(
            row ->
                new ReturnView.Approval(
                    name(row.writer().value()),
                    name(row.manager().value()),
                    row.at(),
                    row.manager().equals(request.caller().who().person()),
                    row.answer(),
                    row.handedBack().map(ByteString::utf8)));
  }

  private Optional<String> requestMessage(ReturnLocator at) {
    return KnownEntry.upTo(request.now(), opened.journal().entries()).stream()
        .filter(KnownEntry::isActive)
        .filter(
            known ->
                known.what() instanceof AgenciesAsked agenciesAsked
                    && agenciesAsked.review().equals(at.review())
                    && agenciesAsked.step().equals(at.step())
                    && agenciesAsked.agencies().contains(at.agency()))
        .flatMap(known -> Stream.ofNullable(known.what().answers().get(AgenciesAsked.WORDS)))
        .reduce((first, last) -> last)
        .map(words -> words.open().words());
  }

  /** Returns the draft's answers to questions. */
  List<DraftAnswerRow> saved(ReturnLocator at) {
    return draft(at).stream().filter(row -> !row.field().equals(ReturnView.CHOSEN)).toList();
  }

  /** Returns the draft's selected response. */
  Optional<DraftAnswerRow> chosen(ReturnLocator at) {
    return draft(at).stream().filter(row -> row.field().equals(ReturnView.CHOSEN)).findFirst();
  }

  private List<DraftAnswerRow> draft(ReturnLocator at) {
    return request
        .tx()
        .repository(DraftReturnRepository.class)
        .of(request.partnership(), at.of(opened.row().id()));
  }

  private ReturnView.Saved toSavedAnswer(DraftAnswerRow row) {
    return new ReturnView.Saved(
        row.field(),
        JournalFormat.readValue(row.content().array()),
        name(row.person().value()),
        row.at(),
        row.number());
  }

  private String name(String person) {
    Map<String, String> names = request.data().names();
    return names.getOrDefault(person, person);
  }

  /** Returns the agency's submission, unless it was withdrawn or the step has to be repeated. */
  Optional<KnownEntry> entry(ReturnLocator at) {
    boolean answered =
        step(at.review(), at.step())
            .filter(step -> step.byAgency().containsKey(at.agency()))
            .isPresent();
    return !answered ? Optional.empty() : last(at);
  }

  private Optional<KnownEntry> last(ReturnLocator at) {
    return KnownEntry.upTo(request.now(), opened.journal().entries()).stream()
        .filter(KnownEntry::isActive)
        .filter(known -> known.what() instanceof StepDone stepDone && isOf(stepDone, at))
        .reduce((first, last) -> last);
  }

  private static boolean isOf(StepDone stepDone, ReturnLocator at) {
    return stepDone.review().equals(at.review())
        && stepDone.step().equals(at.step())
        && stepDone.agency().equals(Optional.of(at.agency()));
  }

  private ReturnView.Sent sent(KnownEntry known, StepStatus standing, ReturnLocator at) {
    return new ReturnView.Sent(
        known.place(),
        name(known.entry().stamp().by().person().value()),
        known.happened(),
        standing.byAgency().getOrDefault(at.agency(), ""),
        new ReturnReadCheck(request, opened, at.review())
            .firstReadSince(known.entry().stamp().recorded(), at.agency()));
  }
}
