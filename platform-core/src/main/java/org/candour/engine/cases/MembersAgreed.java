package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.body.Attendee;
import org.candour.body.Mode;
import org.candour.body.Seating;
import org.candour.body.appointment.Appointments;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.engine.sitting.QuorumRules;
import org.candour.framework.Constitution;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Sitting;
import org.candour.pathway.Owner;
import org.candour.quorum.QuorumVerdict;
import org.candour.quorum.vote.Ballot;
import org.candour.quorum.vote.Poll;
import org.candour.quorum.vote.Vote;
import org.candour.quorum.vote.VoteVerdict;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;

/**
 * Validates that a body's members have individually agreed to something outside a meeting. They are
 * treated as if everyone who agreed were present and had voted in favour, with no chair.
 *
 * @param members the members who agreed
 * @param rule the rule that assigns the matter to the body
 */
record MembersAgreed(
    CaseContext context,
    Owner.OfBody body,
    Optional<String> business,
    Set<PersonId> members,
    Rule rule) {
  void judge(Judgement judgement) {
    Constitution whole = context.framework().bodies().get(body.body());
    if (whole == null) {
      return;
    }
    Constitution constitution = whole.on(business);
    Sitting together = together(constitution);
    QuorumRules.Judged quorum =
        new QuorumRules(constitution).judge(together, context.assessment().facts());
    if (quorum.verdict().state() == QuorumVerdict.State.NOT_QUORATE) {
      judgement.against(of(constitution.quorumRule(), notEnough() + " " + quorum.verdict().says()));
    } else if (quorum.verdict().state() == QuorumVerdict.State.NOT_SET && !all(together)) {
      judgement.against(
          of(
              Optional.empty(),
              notEnough()
                  + " How many members are enough is not set by this framework, so all have to"
                  + " agree."));
    } else {
      voted(constitution, together, judgement);
    }
  }

  private void voted(Constitution constitution, Sitting together, Judgement judgement) {
    VoteVerdict votes =
        constitution
            .voting()
            .judge(
                new Poll(
                    constitution.body().seatsFor(context.assessment().facts()),
                    together.present(),
                    together.votes(),
                    Optional.empty(),
                    business,
                    context.assessment().facts()));
    if (votes.state() == VoteVerdict.State.NOT_CARRIED) {
      judgement.against(of(constitution.votingRule(), notEnough() + " " + votes.says()));
    } else {
      List<String> seats = together.present().stream().map(Attendee::shownAs).distinct().toList();
      judgement.note(
          Optional.of(rule),
          "Agreed without a meeting, each for their part: " + Sentence.and(seats));
    }
  }

  private String notEnough() {
    return "This is for " + body.said() + " to say, and not enough of its members have agreed.";
  }

  /** Always refuses, whatever the rule's enforcement level: one member cannot act for a body. */
  private Reason of(Optional<Rule> its, String says) {
    return Reason.of(its.orElse(rule).at(Enforcement.REFUSE), "attendance", says)
        .toMend(
            "Each member agrees for their own part, or the body meets. If it has agreed already,"
                + " the business unit records that as a report.");
  }

  /** Returns whether every filled seat has agreed. */
  private static boolean all(Sitting together) {
    Set<Optional<String>> seats =
        together.present().stream().map(Attendee::seat).collect(Collectors.toSet());
    return !seats.isEmpty()
        && together.filled().entrySet().stream()
            .filter(seat -> seat.getValue() > 0)
            .allMatch(seat -> seats.contains(Optional.of(seat.getKey())));
  }

  /** Builds a notional sitting of the members who agreed, in the seats they hold for this case. */
  private Sitting together(Constitution constitution) {
    LocalDate day = context.authority().day();
    Appointments held = context.authority().held();
    Seating seating = new Seating(context.framework().register(), constitution.body(), held);
    List<Attendee> present = new ArrayList<>();
    for (PersonId person : members) {
      seating
          .of(person, "This person", day, context.assessment().facts())
          .offers()
          .forEach(
              offer ->
                  present.add(
                      offer.taken(
                          held.postsOf(person, day),
                          Mode.IN_ROOM,
                          offer.seat().name(),
                          context.framework().register())));
    }
    List<Vote> votes =
        present.stream()
            .map(one -> new Vote(one.person(), one.seat().orElse(""), Ballot.AYE))
            .toList();
    return new Sitting(
        body.body(),
        "",
        "",
        0,
        "",
        Optional.empty(),
        present,
        votes,
        0,
        seating.filled(day, context.assessment().facts()),
        Set.of());
  }

  /**
   * Returns the members whose latest agreement matches this one.
   *
   * @param since only agreements after this sequence number count
   */
  static Set<PersonId> to(Agreed what, long since, CaseContext context, CaseFile caseFile) {
    return last(what, since, context, caseFile).entrySet().stream()
        .filter(one -> isSame(one.getValue(), what))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * Returns each member's latest agreement on the matter, so that a member who changed their mind
   * counts once.
   */
  static Map<PersonId, Agreed> last(
      Agreed asked, long since, CaseContext context, CaseFile caseFile) {
    Map<PersonId, Agreed> last = new HashMap<>();
    KnownEntry.upTo(context.assessment().knownAt(), caseFile.journal()).stream()
        .filter(known -> known.stands() && known.place() > since)
        .forEach(
            known -> {
              if (known.what() instanceof Agreed it && isAbout(it, asked)) {
                last.put(known.entry().stamp().by().person(), it);
              }
            });
    return last;
  }

  private static boolean isAbout(Agreed one, Agreed other) {
    return one.review().equals(other.review())
        && one.step().equals(other.step())
        && one.act() == other.act()
        && (one.act() != Agreed.Act.EXTEND || one.to().equals(other.to()));
  }

  static boolean isSame(Agreed one, Agreed other) {
    return one.answering(other.answers()).equals(other);
  }
}
