package org.candour.config.review;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.FactUse;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/** Names the types of review that share a part of the policy, before or after a draft. */
record SharedParts(Framework before, Framework after) {
  /**
   * Returns the types that a change at a path affects; empty if the path is not in a shared part.
   */
  List<String> typesUsing(PolicyPath at) {
    String[] keys = at.text().split("\\.", 3);
    if (keys.length < 2) {
      return List.of();
    }
    return Stream.of(after, before)
        .flatMap(
            framework ->
                framework.reviews().values().stream()
                    .filter(type -> uses(framework, type, keys[0], keys[1])))
        .collect(
            Collectors.toMap(
                ReviewType::id, ReviewType::name, (now, old) -> now, LinkedHashMap::new))
        .values()
        .stream()
        .toList();
  }

  private static boolean uses(Framework framework, ReviewType type, String collection, String id) {
    return switch (collection) {
      case "bodies" ->
          parties(framework, type).anyMatch(party -> party.bodyId().equals(Optional.of(id)));
      case "posts" ->
          parties(framework, type)
              .anyMatch(
                  party -> party instanceof Owner.HolderOf holder && holder.post().equals(id));
      case "ladders" -> routes(type).anyMatch(id::equals);
      case "facts" -> !type.isMatter() && offered(framework, type).contains(id);
      case "case duties" -> !type.isMatter();
      default -> false;
    };
  }

  private static Stream<Owner> parties(Framework framework, ReviewType type) {
    return Stream.of(
            type.steps().stream().map(Step::owner),
            type.steps().stream()
                .flatMap(
                    step ->
                        step instanceof Step.Obligation duty
                            ? duty.recipients().stream()
                            : Stream.<Owner>empty()),
            routes(type)
                .flatMap(id -> Stream.ofNullable(framework.escalationPaths().get(id)))
                .flatMap(EscalationPath::owners))
        .flatMap(parties -> parties);
  }

  private static Stream<String> routes(ReviewType type) {
    return type.steps().stream()
        .flatMap(
            step ->
                step instanceof Step.Decision decision
                    ? decision.escalationPath().stream()
                    : Stream.empty());
  }

  /** Returns the facts that the case details of a type offer. */
  private static Set<String> offered(Framework framework, ReviewType type) {
    Set<String> facts = new HashSet<>(framework.facts().keySet());
    facts.removeAll(FactUse.foreignTo(List.of(type), framework));
    return facts;
  }

  /**
   * Returns the unchanged types whose case details gain or lose a fact, by fact. A fact that no
   * review uses is offered in them all.
   */
  Map<String, List<String>> offeredDifferently(boolean gained) {
    Map<String, List<String>> types = new LinkedHashMap<>();
    for (ReviewType type : after.caseTypes()) {
      ReviewType old = before.reviews().get(type.id());
      if (old != null
          && FactUse.usedBy(List.of(old), before).equals(FactUse.usedBy(List.of(type), after))) {
        Set<String> was = offered(before, old);
        Set<String> is = offered(after, type);
        after.facts().keySet().stream()
            .filter(
                fact ->
                    before.facts().containsKey(fact)
                        && is.contains(fact) == gained
                        && was.contains(fact) != gained)
            .forEach(
                fact -> types.computeIfAbsent(fact, key -> new ArrayList<>()).add(type.name()));
      }
    }
    return types;
  }
}
