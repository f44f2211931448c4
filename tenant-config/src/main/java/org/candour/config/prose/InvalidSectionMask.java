package org.candour.config.prose;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;

/**
 * Replaces the sentences about invalid sections with a placeholder. The parser's fallback values
 * are not the partnership's rules, so they must not be described.
 */
public final class InvalidSectionMask {
  /** The placeholder text. */
  public static final String PLACEHOLDER =
      "This section contains an error and cannot be shown. See the draft's checks"
          + " for details.";

  private final Set<String> maskedPaths = new HashSet<>();

  private InvalidSectionMask(List<String> errorPaths, PlainPolicy policy) {
    List<String> describedPaths =
        Stream.concat(
                policy
                    .clauses()
                    .flatMap(clause -> clause.statements().stream())
                    .map(PolicyStatement::at),
                policy.glossaries().stream().flatMap(g -> g.terms().stream()).map(g -> g.at()))
            .distinct()
            .toList();
    for (String path : errorPaths) {
      describedPaths.stream().filter(at -> PlainPolicy.within(path, at)).forEach(maskedPaths::add);
      describedPaths.stream()
          .filter(at -> PlainPolicy.within(at, path))
          .max((candidate, other) -> Integer.compare(candidate.length(), other.length()))
          .ifPresent(maskedPaths::add);
    }
  }

  /** Returns the policy with the sections that have these errors masked. */
  public static PlainPolicy of(PlainPolicy policy, List<FrameworkError> errors) {
    InvalidSectionMask mask =
        new InvalidSectionMask(
            errors.stream().map(InvalidSectionMask::path).distinct().toList(), policy);
    return new PlainPolicy(
        policy.partnership(),
        policy.version(),
        policy.glossaries().stream().map(mask::mask).toList(),
        mask.mask(policy.chapters()));
  }

  /** Returns an error's path. For a missing key, this is the path it would have. */
  private static String path(FrameworkError error) {
    String at = error.location().path();
    return switch (error.kind()) {
      case MISSING, NO_PARTS -> (at.isEmpty() ? "" : at + ".") + error.arguments().get(0);
      case QUORUM_NOT_SAID -> at + ".quorum";
      default -> at;
    };
  }

  private Glossary mask(Glossary glossary) {
    return new Glossary(
        glossary.id(),
        glossary.title(),
        glossary.terms().stream()
            .map(
                term ->
                    maskedPaths.contains(term.at())
                        ? new Glossary.Term(term.name(), PLACEHOLDER, Optional.empty(), term.at())
                        : term)
            .toList());
  }

  private List<PolicyChapter> mask(List<PolicyChapter> chapters) {
    return chapters.stream()
        .map(
            policyChapter ->
                new PolicyChapter(
                    policyChapter.id(),
                    policyChapter.title(),
                    policyChapter.at(),
                    policyChapter.clauses().stream().map(this::mask).toList(),
                    mask(policyChapter.chapters())))
        .toList();
  }

  private PolicyClause mask(PolicyClause clause) {
    List<PolicyStatement> statements = new ArrayList<>();
    for (PolicyStatement policyStatement : clause.statements()) {
      PolicyStatement shown =
          maskedPaths.contains(policyStatement.at())
              ? new PolicyStatement(
                  policyStatement.topic(), PLACEHOLDER, List.of(), false, policyStatement.at())
              : policyStatement;
      if (!statements.contains(shown)) {
        statements.add(shown);
      }
    }
    return new PolicyClause(clause.rule(), clause.additionalRules(), statements);
  }
}
