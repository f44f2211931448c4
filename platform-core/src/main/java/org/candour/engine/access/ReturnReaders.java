package org.candour.engine.access;

import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Names the people who will be able to read an agency's return, for the form that asks for it. */
public final class ReturnReaders {
  private ReturnReaders() {}

  /** Roles and bodies as they read in a sentence, starting with the business unit. */
  public static List<String> of(Framework framework, ReviewType type, String step) {
    List<Owner> named =
        framework.papers().values().stream()
            .filter(paper -> paper.review().equals(type.id()) && paper.drawnFrom().contains(step))
            .flatMap(paper -> paper.seenBy().stream())
            .map(Paper.Access::owner)
            .toList();
    Stream<Owner> scrutineers =
        framework.scrutinyPosts().stream()
            .sorted()
            .map(post -> new Owner.HolderOf(post, framework.register().postName(post)));
    Stream<String> others =
        Stream.concat(scrutineers, named.isEmpty() ? reviewers(framework, type) : named.stream())
            .filter(owner -> !(owner instanceof Owner.Outside))
            .filter(
                owner ->
                    !(owner instanceof Owner.HolderOf holder
                        && framework.businessUnitPosts().contains(holder.post())))
            .map(Owner::displayText);
    return Stream.concat(Stream.of("the partnership’s business unit"), others).distinct().toList();
  }

  private static Stream<Owner> reviewers(Framework framework, ReviewType type) {
    Stream<Owner> owners = type.steps().stream().filter(Step::needsWholeReview).map(Step::owner);
    Stream<Owner> escalation =
        type.steps().stream()
            .flatMap(
                step ->
                    step instanceof Step.Decision decision
                        ? decision.escalationPath().stream()
                        : Stream.empty())
            .flatMap(id -> Stream.ofNullable(framework.escalationPaths().get(id)))
            .flatMap(EscalationPath::owners);
    return Stream.concat(owners, escalation);
  }
}
