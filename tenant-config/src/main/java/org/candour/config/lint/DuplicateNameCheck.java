package org.candour.config.lint;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;

/**
 * Reports duplicate display names among bodies, posts and agencies together, among facts, or among
 * reviews.
 */
final class DuplicateNameCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    Stream<Named> parties =
        Stream.of(bodies(framework), agencies(framework), posts(framework)).flatMap(names -> names);
    for (Stream<Named> names : List.of(parties, facts(framework), reviews(framework))) {
      Map<String, Named> first = new HashMap<>();
      for (Named named : names.toList()) {
        Named other = first.putIfAbsent(named.name().strip().toLowerCase(Locale.UK), named);
        if (other != null
            && !(other.part().equals(named.part()) && other.id().equals(named.id()))) {
          found
              .in(named.part() + "." + named.id())
              .add(Kind.SAME_NAME, named.name(), describe(other), describe(named));
        }
      }
    }
  }

  private record Named(String name, String part, String id, String kind) {}

  private static String describe(Named named) {
    return named.kind() + " “" + named.id() + "”";
  }

  private static Stream<Named> bodies(Framework framework) {
    return framework.bodies().values().stream()
        .map(constitution -> constitution.body())
        .flatMap(
            body ->
                Stream.concat(Stream.of(body.name()), body.aliases().stream())
                    .map(name -> new Named(name, "bodies", body.id(), "the group")));
  }

  private static Stream<Named> agencies(Framework framework) {
    return framework.policyAgencies().stream()
        .map(agency -> new Named(agency.name(), "agencies", agency.id(), "the agency"));
  }

  private static Stream<Named> posts(Framework framework) {
    return framework.posts().values().stream()
        .map(post -> new Named(post.name(), "posts", post.id(), "the role"));
  }

  private static Stream<Named> reviews(Framework framework) {
    return framework.reviews().values().stream()
        .map(review -> new Named(review.name(), "reviews", review.id(), "the review"));
  }

  private static Stream<Named> facts(Framework framework) {
    return framework.facts().values().stream()
        .map(fact -> new Named(fact.label(), "facts", fact.id(), "the case detail"));
  }
}
