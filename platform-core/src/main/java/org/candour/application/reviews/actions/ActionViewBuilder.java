package org.candour.application.reviews.actions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FileEvent.FileAttached;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ActionStatus.Update;
import org.candour.engine.participants.AccessRecord;

/** Builds the {@link ActionView}s for a user. */
record ActionViewBuilder(RequestContext request) {

  List<ActionView> of(ActionAccessPolicy.VisibleActions seen) {
    return seen.plan().actions().stream().map(action -> of(seen, action)).toList();
  }

  ActionView of(ActionAccessPolicy.VisibleActions seen, ActionStatus action) {
    Map<String, String> names = request.data().names();
    return new ActionView(
        request.caller(),
        seen.row().reference(),
        seen.actions()
            .typeOf(action)
            .flatMap(ReviewType::matter)
            .filter(MatterType::holdsMeetingActions)
            .isPresent(),
        seen.whole(),
        action,
        action.ownerIn(request.framework().register()),
        action.state().isOpen() ? owners(seen).assignee(action) : action.person(),
        action
            .recommendation()
            .flatMap(seen.plan()::recommendation)
            .map(r -> r.text().displayText()),
        origin(seen, action),
        evidence(seen, action),
        action.state().isOpen()
            && (request.caller().inBusinessUnit()
                || (!request.caller().scrutineer()
                    && request.caller().agencies().contains(action.agency()))),
        Stream.concat(action.person().stream(), action.updates().stream().map(Update::by))
            .map(PersonId::value)
            .distinct()
            .filter(names::containsKey)
            .collect(Collectors.toMap(Function.identity(), names::get)),
        seen.actions().typeOf(action).flatMap(action::checkDue),
        seen.actions().typeOf(action).flatMap(action::typeIn));
  }

  private ActionOwners owners(ActionAccessPolicy.VisibleActions seen) {
    return new ActionOwners(
        new ActionAccessPolicy(request).authority(),
        AccessRecord.of(seen.journal()).excluded().keySet());
  }

  private static List<String> evidence(
      ActionAccessPolicy.VisibleActions seen, ActionStatus action) {
    return seen.journal()
        .active(FileAttached.class)
        .filter(
            file ->
                file.of().equals(Optional.of(new ReviewStepKey(action.review(), action.action()))))
        .flatMap(file -> Stream.ofNullable(file.answers().get(AttachedFile.NAME)))
        .map(name -> name.open() instanceof Value.Text text ? text.text() : "Erased file")
        .toList();
  }

  private static List<String> origin(ActionAccessPolicy.VisibleActions seen, ActionStatus action) {
    Optional<ReviewType> type = seen.actions().typeOf(action);
    return Stream.concat(
            seen.actions().sourceOf(action).stream(),
            action
                .step()
                .filter(step -> seen.whole())
                .flatMap(step -> type.flatMap(found -> found.step(step)))
                .map(Step::name)
                .stream())
        .toList();
  }
}
