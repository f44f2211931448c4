package org.candour.web.meetings.business;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.meetings.business.BusinessPassages;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.body.Attendee;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.meetings.BusinessSitting;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;

/** The form that records a motion: its wording and each voter's ballot. */
record MotionForm(BusinessView view, BusinessView.Item item, FormData form) {

  private static final String CASTING = "casting-vote";

  MotionPage page(List<FieldError> errors) {
    BusinessSitting sitting = item.sitting();
    List<MotionPage.Voter> voters = new ArrayList<>();
    sitting
        .voters()
        .forEach(voter -> voters.add(voter(field(voter), voter.person(), voter.terms().name())));
    sitting
        .castingVoter()
        .ifPresent(chair -> voters.add(voter(CASTING, chair, "Casting vote, if there is a tie")));
    VoteVerdict verdict = sitting.count(votes());
    boolean carried = declared().orElse(verdict.state() == VoteVerdict.State.CARRIED);
    return new MotionPage(
        item.title(),
        AbstractBusinessController.itemUrl(view, item),
        view.kind(item),
        sitting.rules().voting().displayText(),
        ReasonView.of(sitting.obstacles()),
        view.isOver(),
        voters,
        sitting.hasVotingRule()
            ? List.of()
            : List.of(
                new Pick("yes", "Carried", form.is("carried", "yes")),
                new Pick("no", "Lost", form.is("carried", "no"))),
        carried ? "Carried" : "Lost",
        verdict.message(),
        BusinessPassages.votes(verdict.cast(), vote -> view.name(vote.person())),
        form,
        CommandOptionFields.of(
            form, errors.stream().anyMatch(FieldError::overridable), view.tag(), errors),
        ErrorSummary.of(errors));
  }

  private MotionPage.Voter voter(String field, PersonId person, String seat) {
    return new MotionPage.Voter(field, view.name(person), seat, form.text(field));
  }

  List<FieldError> validate() {
    List<FieldError> errors = new ArrayList<>();
    if (form.text("wording").isEmpty()) {
      errors.add(FieldError.input("wording", "Enter the wording of the motion"));
    }
    List<String> missing =
        item.sitting().voters().stream()
            .filter(voter -> ballot(field(voter)).isEmpty())
            .map(voter -> view.name(voter.person()))
            .toList();
    if (item.sitting().hasVotingRule() && !missing.isEmpty()) {
      errors.add(FieldError.input("votes", "Select how " + Sentence.and(missing) + " voted"));
    }
    if (!item.sitting().hasVotingRule() && declared().isEmpty()) {
      errors.add(FieldError.input("carried", "Select whether the motion was carried or lost"));
    }
    item.sitting()
        .count(votes())
        .refused()
        .forEach(reason -> errors.add(FieldError.of(reason, "votes")));
    return errors;
  }

  BusinessCommand command() {
    return new BusinessCommand.PutMotion(
        item.item().id(), form.text("wording"), votes(), declared());
  }

  private Optional<Boolean> declared() {
    return ItemFormPage.given(form, "carried")
        .filter(Set.of("yes", "no")::contains)
        .map("yes"::equals);
  }

  private List<Vote> votes() {
    List<Vote> votes = new ArrayList<>();
    for (Attendee voter : item.sitting().voters()) {
      ballot(field(voter))
          .ifPresent(
              ballot -> votes.add(new Vote(voter.person(), voter.seat().orElseThrow(), ballot)));
    }
    item.sitting()
        .castingVoter()
        .flatMap(chair -> ballot(CASTING).map(ballot -> Vote.casting(chair, ballot)))
        .ifPresent(votes::add);
    return votes;
  }

  private Optional<Ballot> ballot(String field) {
    return Stream.of(Ballot.values()).filter(ballot -> form.is(field, ballot.name())).findFirst();
  }

  private static String field(Attendee voter) {
    return "vote-" + voter.person().value();
  }
}
