package org.candour.application.reporting.board;

import java.time.LocalDate;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.reporting.late.LateItem;
import org.candour.application.reporting.late.LateList;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.OwingParty;

/** A challenge that a group or role must answer, such as a disagreement with its decision. */
record AwaitedAnswer(LateItem review, LateItem.Line task) {

  /** Returns those that the wanted groups, chairs and posts owe. */
  static Stream<AwaitedAnswer> in(LateList late, Framework framework, Predicate<Owner> isWanted) {
    return late.items().stream()
        .flatMap(item -> item.tasks().stream().map(task -> new AwaitedAnswer(item, task)))
        .filter(answer -> answer.owner(framework).filter(isWanted).isPresent());
  }

  private Optional<Owner> owner(Framework framework) {
    return task.answerer()
        .flatMap(
            party -> roles(framework).filter(role -> role.code().equals(party.code())).findFirst());
  }

  private static Stream<Owner> roles(Framework framework) {
    return Stream.concat(
        framework.bodies().keySet().stream()
            .flatMap(
                body ->
                    Stream.<Owner>of(new Owner.OfBody(body, body), new Owner.ChairOf(body, body))),
        framework.posts().values().stream()
            .map(post -> new Owner.HolderOf(post.id(), post.name())));
  }

  OwingParty answerer() {
    return task.answerer().orElseThrow();
  }

  String when(LocalDate day) {
    return asked().isBefore(day) ? "Waiting " + SummaryLine.time(asked(), day) : "";
  }

  BoardOverview.Item item() {
    return new BoardOverview.Item(
        "To decide",
        review.label() + ": " + Sentence.uncapitalise(task.name()),
        "Asked on " + LondonTime.format(asked()) + ".");
  }

  private LocalDate asked() {
    return task.first().orElseThrow();
  }
}
