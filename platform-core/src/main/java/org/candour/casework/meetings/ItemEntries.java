package org.candour.casework.meetings;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Ids;
import org.candour.casework.store.MeetingItemRow;
import org.candour.casework.store.MeetingRow;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.MeetingStanding;
import org.candour.engine.meetings.MeetingStanding.ItemStanding;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.StepStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Sitting;
import org.candour.journal.Subject;
import org.candour.pathway.Ladder;
import org.candour.pathway.Owner;
import org.candour.pathway.Step;
import org.candour.rule.Reason;

/**
 * Handles commands on the agenda items of one meeting.
 *
 * <p>A command may append to both the body's journal and the case's. The appends are made in
 * subject id order, which keeps the lock order consistent.
 */
record ItemEntries(
    MeetingEntries work,
    MeetingStanding standing,
    BodyFile bodyFile,
    PartnershipData.Journal journal) {

  PartnershipData.Journal list(Command.ListItem it) {
    Request.Opened opened = work.cases().find(it.reference());
    CaseRow row = opened.row();
    // Listing a review makes the body's members its readers, so only a reader may list it.
    if (opened.assessment().review(it.review()).isPresent()
        && !work.change().request().reads(row.id(), it.review())) {
      throw new Undone(
          new Outcome.Refused<>(
              List.of(
                  Reason.authority("This review has not been passed to you yet.")
                      .toMend("Ask the business unit to put it on the agenda."))));
    }
    String item = Ids.next(work.now());
    Happening listed =
        new Happening.ItemListed(standing.meeting(), item, row.id(), it.review(), it.step());
    Happening planned =
        new Happening.SittingPlanned(
            it.review(),
            it.step(),
            work.body(),
            standing.meeting(),
            item,
            standing.startsAt(),
            Map.of());
    List<Entry> inBody = work.admitted(bodyFile, journal, listed);
    PartnershipData.Journal after = both(row, planned, journal, inBody);
    work.tx()
        .meetings()
        .upsert(
            work.partnership(),
            new MeetingRow(
                work.body(),
                standing.meeting(),
                standing.startsAt().start(),
                "called",
                standing.items().size() + 1));
    work.tx()
        .meetings()
        .upsertItem(
            work.partnership(),
            itemRow(standing.meeting(), item, row.id(), it.review(), it.step(), "listed"));
    return after;
  }

  private MeetingItemRow itemRow(
      String meeting, String item, String caseId, String review, String step, String state) {
    return new MeetingItemRow(
        work.body(), meeting, item, caseId, Optional.of(review), Optional.of(step), state);
  }

  /** Appends to the case and to the body, in subject id order. */
  private PartnershipData.Journal both(
      CaseRow row, Happening inCase, PartnershipData.Journal journal, List<Entry> inBody) {
    return both(row, ofCase(row), inCase, journal, inBody);
  }

  private PartnershipData.Journal both(
      CaseRow row,
      PartnershipData.Journal ofCase,
      Happening inCase,
      PartnershipData.Journal journal,
      List<Entry> inBody) {
    if (row.id().compareTo(work.subject()) < 0) {
      work.cases().append(row, ofCase, List.of(inCase));
      return work.append(journal, inBody);
    }
    PartnershipData.Journal after = work.append(journal, inBody);
    work.cases().append(row, ofCase, List.of(inCase));
    return after;
  }

  private PartnershipData.Journal ofCase(CaseRow row) {
    return work.change().data().journal(Subject.ofCase(row.id()), row.id());
  }

  private ItemStanding item(String item) {
    return standing.item(item).orElseThrow(MeetingEntries::noSuchItem);
  }

  PartnershipData.Journal invite(Command.Invite it) {
    ItemStanding item = item(it.item());
    work.change().known(it.person());
    Happening invited = new Happening.Invited(standing.meeting(), item.item(), it.person());
    PartnershipData.Journal after = work.append(journal, work.admitted(bodyFile, journal, invited));
    work.tx()
        .meetings()
        .invite(work.partnership(), work.body(), standing.meeting(), item.item(), it.person());
    work.invitations()
        .invite(List.of(it.person()), work.body(), standing.meeting(), after.entries());
    return after;
  }

  PartnershipData.Journal endInvitation(Command.EndInvitation it) {
    ItemStanding item = item(it.item());
    Happening ended = new Happening.InvitationEnded(standing.meeting(), item.item(), it.person());
    PartnershipData.Journal after = work.append(journal, work.admitted(bodyFile, journal, ended));
    work.tx()
        .meetings()
        .uninvite(work.partnership(), work.body(), standing.meeting(), item.item(), it.person());
    return after;
  }

  /** Returns the snapshot of the sitting that is stored with a decision. */
  static Sitting sitting(ItemStanding item, PartnershipData.Journal journal) {
    Sitting s = item.sitting();
    return new Sitting(
        s.body(),
        s.meeting(),
        s.item(),
        journal.entries().size(),
        journal.head().hex(),
        s.chair(),
        s.present(),
        s.votes(),
        s.withdrawn(),
        s.filled(),
        s.aside());
  }

  /** Records the body's decision, or its settlement of a disagreement escalated to it. */
  PartnershipData.Journal decide(Command.DecideItem it) {
    ItemStanding item = item(it.item());
    CaseRow row = work.caseOf(item);
    PartnershipData.Journal ofCase = ofCase(row);
    Optional<Sitting> sitting = Optional.of(sitting(item, journal).voting(it.votes()));
    Happening said =
        answers(item, row, ofCase)
            ? new Happening.EndorsementGiven(
                item.review(), item.step(), it.option(), it.answers(), sitting)
            : onLadder(item, row, ofCase).isPresent()
                ? new Happening.DisagreementSettled(
                    item.review(), item.step(), it.option(), it.answers(), sitting, it.adopts())
                : new Happening.DecisionMade(
                    item.review(), item.step(), it.option(), it.answers(), sitting, it.adopts());
    return conclude(row, ofCase, said, it.option(), item);
  }

  /** Returns whether the body endorses another party's decision rather than making its own. */
  private boolean answers(ItemStanding item, CaseRow row, PartnershipData.Journal ofCase) {
    return now(row, ofCase)
        .review(item.review())
        .flatMap(review -> review.type().step(item.step()))
        .filter(Step.Endorsement.class::isInstance)
        .isPresent();
  }

  private Assessment now(CaseRow row, PartnershipData.Journal ofCase) {
    Instant known = work.cases().latest(ofCase.entries());
    return Engine.assess(work.change().data().asCaseFile(row.id(), ofCase), known, known);
  }

  /**
   * Records that the body cannot agree. This raises a disagreement, or escalates the one that it
   * was considering.
   */
  PartnershipData.Journal disagree(Command.DisagreeOnItem it) {
    ItemStanding item = item(it.item());
    CaseRow row = work.caseOf(item);
    PartnershipData.Journal ofCase = ofCase(row);
    Optional<Sitting> sitting = Optional.of(sitting(item, journal).voting(it.votes()));
    Map<String, Value> reason = Map.of("reason", new Value.Text(it.reason()));
    Happening goesUp =
        onLadder(item, row, ofCase)
            .<Happening>map(
                rung ->
                    new Happening.DisagreementEscalated(
                        item.review(), item.step(), rung, reason, sitting))
            .orElseGet(
                () ->
                    new Happening.DisagreementRaised(item.review(), item.step(), reason, sitting));
    return conclude(row, ofCase, goesUp, "disagreement", item);
  }

  /**
   * Returns the next escalation level, if this body is considering a disagreement or has settled
   * one.
   */
  private Optional<Integer> onLadder(
      ItemStanding item, CaseRow row, PartnershipData.Journal ofCase) {
    Assessment now = now(row, ofCase);
    return now.review(item.review())
        .flatMap(review -> review.step(item.step()))
        .filter(step -> isThisBody(step.takenBy(now.facts())))
        .flatMap(StepStanding::onRung)
        .map(at -> at.next(now.facts()).map(Ladder.Reached::number).orElse(at.from() + 1));
  }

  private boolean isThisBody(Optional<Owner> owner) {
    return owner.orElse(null) instanceof Owner.OfBody its && its.body().equals(work.body());
  }

  private PartnershipData.Journal conclude(
      CaseRow row,
      PartnershipData.Journal ofCase,
      Happening inCase,
      String option,
      ItemStanding item) {
    Happening concluded = new Happening.ItemConcluded(standing.meeting(), item.item(), option);
    List<Entry> inBody = work.admitted(bodyFile, journal, concluded);
    PartnershipData.Journal after = both(row, ofCase, inCase, journal, inBody);
    work.tx()
        .meetings()
        .upsertItem(
            work.partnership(),
            itemRow(
                standing.meeting(),
                item.item(),
                item.caseId(),
                item.review(),
                item.step(),
                "concluded"));
    return after;
  }
}
