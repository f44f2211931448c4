package org.candour.application.actions;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.request.RequestContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ActionStatus.Update;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.validation.KnownEntry;

/** Builds the {@link ActionView}s for a user. */
record ActionViewBuilder(RequestContext request) {

  List<ActionView> of(ActionAccessPolicy.VisibleActions seen) {
    return seen.plan().actions().stream().map(action -> of(seen, action)).toList();
  }

  private ActionView of(ActionAccessPolicy.VisibleActions seen, ActionStatus action) {
    Map<String, String> names = request.data().names();
    return new ActionView(
        request.caller(),
        seen.row().reference(),
        seen.whole(),
        action,
        request.caller().framework().register().agencyName(action.agency()),
        action.recommendation().flatMap(seen.plan()::recommendation).map(r -> r.text().words()),
        origin(seen, action),
        evidence(seen, action),
        action.state().isOpen()
            && (request.caller().inBusinessUnit()
                || (!request.caller().scrutineer()
                    && request.caller().agencies().contains(action.agency()))),
        Stream.concat(action.person().stream(), action.said().stream().map(Update::by))
            .map(PersonId::value)
            .distinct()
            .filter(names::containsKey)
            .collect(Collectors.toMap(Function.identity(), names::get)),
        seen.loaded()
            .assessment()
            .review(action.review())
            .flatMap(review -> action.checkDue(review.type())),
        seen.loaded()
            .assessment()
            .review(action.review())
            .flatMap(review -> action.typeIn(review.type())));
  }

  private static List<String> evidence(
      ActionAccessPolicy.VisibleActions seen, ActionStatus action) {
    return KnownEntry.upTo(Instant.MAX, seen.loaded().journal().entries()).stream()
        .filter(KnownEntry::isActive)
        .map(KnownEntry::what)
        .filter(FileAttached.class::isInstance)
        .map(FileAttached.class::cast)
        .filter(
            file ->
                file.of().equals(Optional.of(new ReviewStepKey(action.review(), action.action()))))
        .flatMap(file -> Stream.ofNullable(file.answers().get(AttachedFile.NAME)))
        .map(name -> name.open() instanceof Value.Text text ? text.text() : "Erased file")
        .toList();
  }

  private static List<String> origin(ActionAccessPolicy.VisibleActions seen, ActionStatus action) {
    Optional<ReviewStatus> review = seen.loaded().assessment().review(action.review());
    return Stream.concat(
            review.map(reviewStatus -> reviewStatus.type().name()).stream(),
            action
                .step()
                .filter(step -> seen.whole())
                .flatMap(step -> review.flatMap(reviewStatus -> reviewStatus.step(step)))
                .map(step -> step.step().name())
                .stream())
        .toList();
  }
}
