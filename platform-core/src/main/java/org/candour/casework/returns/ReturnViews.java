package org.candour.casework.returns;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseViews;
import org.candour.casework.journal.JournalFormat;
import org.candour.casework.request.Request;
import org.candour.casework.store.returns.HalfAnswerRow;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening.AgenciesAsked;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.proof.Octets;

/** Builds return views for people at the agency concerned. Other callers get empty results. */
record ReturnViews(Request request, Request.Opened opened) {

  /**
   * Returns whether the caller represents this agency, is neither in the business unit nor a
   * scrutineer, and has no outstanding declarations.
   */
  private boolean speaksFor(String agency) {
    return request.caller().agencies().contains(agency)
        && !request.caller().runs()
        && !request.caller().scrutinises()
        && opened.undeclared().isEmpty();
  }

  /** Returns the status of the step, if it requires a return from this agency. */
  Optional<StepStanding> standing(ReturnAt at) {
    return speaksFor(at.agency())
        ? step(at.review(), at.step())
            .map(step -> step.owedBy(Optional.of(at.agency())))
            .filter(step -> !step.due().isEmpty() || step.byAgency().containsKey(at.agency()))
        : Optional.empty();
  }

  private Optional<StepStanding> step(String review, String step) {
    return opened
        .assessment()
        .review(review)
        .flatMap((ReviewStanding its) -> its.step(step))
        .filter(its -> its.step() instanceof Step.Obligation)
        .filter(its -> its.step().owner() instanceof Owner.ByAgency)
        .filter(its -> its.state() == State.OPEN || its.state() == State.MET);
  }

  /**
   * Returns the caller's agency that owes a return in a step, preferring one that has not yet
   * answered.
   */
  Optional<String> agency(String reference, String review, String step) {
    List<String> theirs =
        request.caller().agencies().stream()
            .sorted()
            .filter(a -> standing(new ReturnAt(reference, review, step, a)).isPresent())
            .toList();
    return theirs.stream()
        .filter(a -> step(review, step).filter(s -> s.byAgency().containsKey(a)).isEmpty())
        .findFirst()
        .or(() -> theirs.stream().findFirst());
  }

  Optional<ReturnView> of(ReturnAt at) {
    return standing(at)
        .map(
            standing ->
                new ReturnView(
                    new CaseViews(request).ofCase(opened, Optional.empty()),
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
                    words(at),
                    saved(at).stream().map(this::shown).toList(),
                    entry(at).map(known -> sent(known, standing, at)),
                    word(at),
                    ((Step.Obligation) standing.step()).agreedFirst()
                        ? new Colleagues(request, opened)
                            .of(at.agency()).stream()
                                .map(one -> new ReturnView.Colleague(one, name(one.value())))
                                .toList()
                        : List.of()));
  }

  private Optional<ReturnView.Word> word(ReturnAt at) {
    return request
        .tx()
        .halfReturns()
        .word(request.partnership(), at.of(opened.row().id()))
        .map(
            row ->
                new ReturnView.Word(
                    name(row.writer().value()),
                    name(row.manager().value()),
                    row.at(),
                    row.manager().equals(request.caller().who().person()),
                    row.answer(),
                    row.handedBack().map(Octets::utf8)));
  }

  private Optional<String> words(ReturnAt at) {
    return KnownEntry.upTo(request.now(), opened.journal().entries()).stream()
        .filter(KnownEntry::stands)
        .filter(
            known ->
                known.what() instanceof AgenciesAsked it
                    && it.review().equals(at.review())
                    && it.step().equals(at.step())
                    && it.agencies().contains(at.agency()))
        .flatMap(known -> Stream.ofNullable(known.what().answers().get(AgenciesAsked.WORDS)))
        .reduce((first, last) -> last)
        .map(words -> words.open().words());
  }

  List<HalfAnswerRow> saved(ReturnAt at) {
    return request.tx().halfReturns().of(request.partnership(), at.of(opened.row().id()));
  }

  private ReturnView.Saved shown(HalfAnswerRow row) {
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
  Optional<KnownEntry> entry(ReturnAt at) {
    boolean answered =
        step(at.review(), at.step())
            .filter(step -> step.byAgency().containsKey(at.agency()))
            .isPresent();
    return !answered ? Optional.empty() : last(at);
  }

  private Optional<KnownEntry> last(ReturnAt at) {
    return KnownEntry.upTo(request.now(), opened.journal().entries()).stream()
        .filter(KnownEntry::stands)
        .filter(known -> known.what() instanceof StepDone it && isOf(it, at))
        .reduce((first, last) -> last);
  }

  private static boolean isOf(StepDone it, ReturnAt at) {
    return it.review().equals(at.review())
        && it.step().equals(at.step())
        && it.agency().equals(Optional.of(at.agency()));
  }

  private ReturnView.Sent sent(KnownEntry known, StepStanding standing, ReturnAt at) {
    return new ReturnView.Sent(
        known.place(),
        name(known.entry().stamp().by().person().value()),
        known.happened(),
        standing.byAgency().getOrDefault(at.agency(), ""),
        new PanelReading(request, opened, at.review())
            .since(known.entry().stamp().recorded(), at.agency()));
  }
}
