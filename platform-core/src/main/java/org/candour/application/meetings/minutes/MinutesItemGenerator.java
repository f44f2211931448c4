package org.candour.application.meetings.minutes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.body.Attendee;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.AgendaEvent.InterestDeclared;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.meetings.MinutesStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Reads what happened at each agenda item whose case the reader can access. */
record MinutesItemGenerator(MinutesGenerator of) {
  List<MinutedCase> all() {
    Set<String> reviews = new HashSet<>();
    List<MinutedCase> cases = new ArrayList<>();
    for (ItemStanding item : of.meeting().items()) {
      view(item)
          .map(view -> minuted(item, view, reviews.add(item.caseId() + "/" + item.review())))
          .ifPresent(cases::add);
    }
    return cases;
  }

  /** Returns empty if the reader must make a declaration first or may not see the step yet. */
  private Optional<CaseView> view(ItemStanding item) {
    RequestContext request = of.request();
    return request
        .caseById(item.caseId())
        .flatMap(request::open)
        .map(opened -> new CaseViewBuilder(request).ofCase(opened).withNames(of.names()))
        .filter(view -> view.toDeclare().isEmpty() && request.considers(item))
        .filter(
            view ->
                view.unseen().stream()
                    .noneMatch(
                        u ->
                            u.review().equals(item.review()) && u.step().id().equals(item.step())));
  }

  /**
   * Reads the item's outcome.
   *
   * @param first whether this is the first item about its review, so that the review's actions are
   *     listed only once
   */
  private MinutedCase minuted(ItemStanding item, CaseView view, boolean first) {
    List<KnownEntry> known =
        Journal.of(view.history()).asOf(of.knownAt().orElse(Instant.MAX)).known().stream()
            .filter(entry -> !entry.withdrawn())
            .toList();
    return new MinutedCase(
        item,
        view,
        stoodAside(item).map(of::name).distinct().toList(),
        known.stream().filter(entry -> isOf(item, entry)).toList(),
        first ? known.stream().flatMap(entry -> action(entry, item, view)).toList() : List.of());
  }

  Stream<PersonId> stoodAside(ItemStanding item) {
    Set<PersonId> kept =
        of.bodyFile()
            .conflicted(
                of.meeting().meeting(), item.caseId(), of.bodyFile().conclusion(item.item()));
    return Stream.concat(
        of.bodyFile().about(item.item(), InterestDeclared.class).map(InterestDeclared::person),
        of.attended().stream().map(Attendee::person).filter(kept::contains));
  }

  private boolean isOf(ItemStanding item, KnownEntry entry) {
    return entry.event().basedOnSitting().stream()
        .anyMatch(
            sitting -> sitting.isOf(of.meeting().body(), of.meeting().meeting(), item.item()));
  }

  /**
   * Returns a table row if the entry is an action added to the item's review on the day, between
   * the start of the meeting and the confirmation of its minutes. Nothing records where it was
   * agreed.
   */
  private Stream<List<String>> action(KnownEntry known, ItemStanding item, CaseView view) {
    return known.hasEffect()
            && known.event() instanceof ActionAgreed actionAgreed
            && actionAgreed.review().equals(item.review())
            && known.happened().day().equals(of.meeting().startsAt().day())
            && !known.happened().last().isBefore(of.meeting().startsAt().start())
            && MinutesStatus.in(of.meeting().meeting(), of.bodyFile().journal())
                .confirmed()
                .stream()
                .flatMap(version -> version.answer().stream())
                .noneMatch(answer -> answer.at().isBefore(known.entry().metadata().recorded()))
        ? Stream.of(
            List.of(
                actionAgreed.displayTextOf(ActionAgreed.TEXT),
                owner(actionAgreed, view),
                LondonTime.format(actionAgreed.dueOn())))
        : Stream.empty();
  }

  private String owner(ActionAgreed action, CaseView view) {
    String agency = view.framework().register().agencyName(action.agency());
    return action.person().map(person -> of.layout().owner(agency, of.name(person))).orElse(agency);
  }
}
