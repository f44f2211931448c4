package org.candour.casework.actions;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.request.Request;
import org.candour.criteria.Value;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.actions.ActionStanding.Said;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.AttachedFile;
import org.candour.journal.Happening.FileAttached;
import org.candour.journal.StepOf;
import org.candour.tenancy.PersonId;

/** Builds the {@link ActionView}s for a user. */
record ActionViews(Request request) {

  List<ActionView> of(ActionDoor.Seen seen) {
    return seen.plan().actions().stream().map(one -> of(seen, one)).toList();
  }

  private ActionView of(ActionDoor.Seen seen, ActionStanding one) {
    Map<String, String> names = request.data().names();
    return new ActionView(
        request.caller(),
        seen.row().reference(),
        seen.whole(),
        one,
        request.caller().framework().register().agencyName(one.agency()),
        one.recommendation().flatMap(seen.plan()::recommendation).map(r -> r.text().words()),
        came(seen, one),
        evidence(seen, one),
        one.state().isOpen()
            && (request.caller().runs()
                || (!request.caller().scrutinises()
                    && request.caller().agencies().contains(one.agency()))),
        Stream.concat(one.person().stream(), one.said().stream().map(Said::by))
            .map(PersonId::value)
            .distinct()
            .filter(names::containsKey)
            .collect(Collectors.toMap(Function.identity(), names::get)));
  }

  private static List<String> evidence(ActionDoor.Seen seen, ActionStanding one) {
    return KnownEntry.upTo(Instant.MAX, seen.loaded().journal().entries()).stream()
        .filter(KnownEntry::stands)
        .map(KnownEntry::what)
        .filter(FileAttached.class::isInstance)
        .map(FileAttached.class::cast)
        .filter(file -> file.of().equals(Optional.of(new StepOf(one.review(), one.action()))))
        .flatMap(file -> Stream.ofNullable(file.answers().get(AttachedFile.NAME)))
        .map(
            name -> name.open() instanceof Value.Text text ? text.text() : "A file that was erased")
        .toList();
  }

  private static List<String> came(ActionDoor.Seen seen, ActionStanding one) {
    Optional<ReviewStanding> review = seen.loaded().assessment().review(one.review());
    return Stream.concat(
            review.map(its -> its.type().name()).stream(),
            one
                .step()
                .filter(step -> seen.whole())
                .flatMap(step -> review.flatMap(its -> its.step(step)))
                .map(its -> its.step().name())
                .stream())
        .toList();
  }
}
