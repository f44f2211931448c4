package org.candour.config.form;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.schema.FrameworkSchema;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** Finds what exists only for a type of review, and so is removed with it. */
record ReviewDependants(EditablePolicy policy, String review) {
  /** Returns the id of the type of review at a path, if that is what is there. */
  static Optional<String> reviewAt(PolicyPath path) {
    return path.parent().text().equals("reviews") ? Optional.of(path.key()) : Optional.empty();
  }

  /** Returns its papers, events, places on agendas and duties. */
  List<PolicyNode> sections() {
    Set<String> occasions =
        policy.root().get("occasions").children().stream()
            .filter(occasion -> occasion.get("review").is(review))
            .map(PolicyNode::key)
            .collect(Collectors.toSet());
    Stream<PolicyNode> own = elsewhere().filter(section -> namesReview(section.get("review")));
    Stream<PolicyNode> duties =
        Stream.concat(Stream.of(policy.root()), policy.root().get("bodies").children().stream())
            .flatMap(owner -> owner.get("duties").children().stream())
            .filter(
                duty ->
                    duty.get("opens").is(review)
                        || duty.get("while live").is(review)
                        || occasions.contains(duty.text("after")));
    return Stream.of(own, duties, caseDuties()).flatMap(found -> found).toList();
  }

  /**
   * Returns its places in lists of several types. A list is never emptied, which can mean every
   * type.
   */
  List<PolicyPath> mentions() {
    return elsewhere()
        .filter(list -> list.items().size() > 1 && namesReview(list))
        .flatMap(list -> list.items().stream())
        .filter(item -> item.is(review))
        .map(PolicyNode::path)
        .toList();
  }

  private boolean namesReview(PolicyNode node) {
    return node.texts().contains(review)
        && FrameworkSchema.at(node.path()).texts("x-names").contains("reviews");
  }

  private Stream<PolicyNode> elsewhere() {
    return policy.root().children().stream()
        .filter(section -> !section.key().equals("examples"))
        .flatMap(PolicyNode::descendants)
        .filter(node -> !node.path().isWithin("reviews." + review));
  }

  /** A case duty can no longer arise if it needs a fact for which only this type of review asks. */
  private Stream<PolicyNode> caseDuties() {
    PolicyNode reviews = policy.root().get("reviews");
    PolicyNode duties = policy.root().get("case duties");
    Set<String> lost = new HashSet<>(asked(reviews.get(review)));
    reviews.children().stream()
        .filter(other -> !other.key().equals(review))
        .forEach(other -> lost.removeAll(asked(other)));
    lost.removeAll(asked(duties));
    return duties.children().stream().filter(duty -> needsAny(duty.items("when"), lost));
  }

  private static boolean needsAny(List<PolicyNode> conditions, Set<String> facts) {
    return conditions.stream()
        .anyMatch(
            condition ->
                facts.contains(condition.text("fact"))
                    || needsAny(condition.items("all of"), facts));
  }

  private static Set<String> asked(PolicyNode pathway) {
    return Stream.concat(
            pathway.get("referral").texts("facts").stream(),
            pathway.descendants().flatMap(form -> form.get("asks").keys().stream()))
        .collect(Collectors.toSet());
  }
}
