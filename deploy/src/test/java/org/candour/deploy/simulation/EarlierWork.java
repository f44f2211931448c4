package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.command.AddReviewUnderWay;
import org.candour.application.common.command.ReferralCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.domain.journal.PastStep;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.underway.ListedStep;
import org.candour.engine.underway.UnderWayCase;
import org.candour.engine.underway.UnderWayOutline;

/** Invents what was done in a review before it was added to the service. */
record EarlierWork(World world, Plot plot, ReferralCommand.Refer referral, LocalDate received) {
  static EarlierWork of(World world, Plot plot, ReviewType type, LocalDate received) {
    return new EarlierWork(
        world,
        plot,
        new ReferralCommand.Refer(
            type.id(),
            world.dice().pick(world.cast().agencies()),
            new Answers(world.dice(), received).facts(world.framework(), type),
            answers(world, new UnderWayOutline(world.framework(), type).referralQuestions())),
        received);
  }

  private static Map<String, Value> answers(World world, List<Field> fields) {
    return fields.stream()
        .collect(Collectors.toMap(Field::id, field -> world.answers().to(field, Set.of())));
  }

  /** Returns the steps from the referral to the end, in an order in which they can be done. */
  List<PastStep> steps() {
    List<PastStep> done = new ArrayList<>();
    for (Optional<PastStep> next = after(done); next.isPresent(); next = after(done)) {
      done.add(next.get());
    }
    return done;
  }

  /** Adds the review with these steps done, and returns its reference. */
  String add(List<PastStep> done, Optional<String> continues) {
    return Attempts.submit(
            options ->
                world.casework().underWay().add(world.manager(), command(done, continues), options))
        .reference();
  }

  private Optional<PastStep> after(List<PastStep> done) {
    UnderWayCase soFar =
        world
            .casework()
            .underWay()
            .preview(world.manager(), command(done, Optional.empty()))
            .orElseThrow();
    return soFar.outline().steps().stream()
        .filter(
            listed ->
                done.stream().noneMatch(listed::is)
                    && isOpen(soFar, listed)
                    && soFar.offers(listed))
        .findFirst()
        .map(listed -> invent(soFar, listed));
  }

  private static boolean isOpen(UnderWayCase soFar, ListedStep listed) {
    return (listed.ofCase() ? soFar.assessment().caseDuties().orElseThrow() : soFar.review())
            .step(listed.step().id())
            .orElseThrow()
            .state()
        == StepStatus.State.OPEN;
  }

  private PastStep invent(UnderWayCase soFar, ListedStep listed) {
    List<String> outcomes = listed.outcomes().stream().map(Option::id).toList();
    return new PastStep(
        listed.step().id(),
        listed.ofCase(),
        world.clock().today(),
        plot.preferred(soFar.outline().type(), listed.step(), outcomes).stream().findFirst(),
        answers(world, listed.questions()));
  }

  private AddReviewUnderWay command(List<PastStep> done, Optional<String> continues) {
    return new AddReviewUnderWay(referral, received, done, List.of(), continues);
  }
}
