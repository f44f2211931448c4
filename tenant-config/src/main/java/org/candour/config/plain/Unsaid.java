package org.candour.config.plain;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.defect.Defect;

/**
 * Replaces the sentences about invalid sections with a placeholder. The parser's fallback values
 * are not the partnership's rules, so they must not be described.
 */
public final class Unsaid {
  /** The placeholder text. */
  public static final String SAYS =
      "Something is wrong here, so nothing holds yet. The checks of the draft say what.";

  private final Set<String> parts = new HashSet<>();

  private Unsaid(List<String> wrong, PlainPolicy policy) {
    List<String> said =
        Stream.concat(
                policy.clauses().flatMap(clause -> clause.statements().stream()).map(Statement::at),
                policy.glossaries().stream().flatMap(g -> g.terms().stream()).map(g -> g.at()))
            .distinct()
            .toList();
    for (String path : wrong) {
      said.stream().filter(at -> PlainPolicy.within(path, at)).forEach(parts::add);
      said.stream()
          .filter(at -> PlainPolicy.within(at, path))
          .max((one, other) -> Integer.compare(one.length(), other.length()))
          .ifPresent(parts::add);
    }
  }

  /** Returns the policy with the sections that have these errors masked. */
  public static PlainPolicy of(PlainPolicy policy, List<Defect> defects) {
    Unsaid unsaid = new Unsaid(defects.stream().map(Unsaid::path).distinct().toList(), policy);
    return new PlainPolicy(
        policy.partnership(),
        policy.version(),
        policy.glossaries().stream().map(unsaid::in).toList(),
        unsaid.in(policy.chapters()));
  }

  /** Returns an error's path. For a missing key, this is the path it would have. */
  private static String path(Defect defect) {
    String at = defect.place().path();
    return switch (defect.kind()) {
      case MISSING, NO_PARTS -> (at.isEmpty() ? "" : at + ".") + defect.arguments().get(0);
      case QUORUM_NOT_SAID -> at + ".quorum";
      default -> at;
    };
  }

  private Glossary in(Glossary glossary) {
    return new Glossary(
        glossary.id(),
        glossary.title(),
        glossary.terms().stream()
            .map(
                term ->
                    parts.contains(term.at())
                        ? new Glossary.Term(term.name(), SAYS, Optional.empty(), term.at())
                        : term)
            .toList());
  }

  private List<Chapter> in(List<Chapter> chapters) {
    return chapters.stream()
        .map(
            one ->
                new Chapter(
                    one.id(),
                    one.title(),
                    one.at(),
                    one.clauses().stream().map(this::in).toList(),
                    in(one.chapters())))
        .toList();
  }

  private Clause in(Clause clause) {
    List<Statement> statements = new ArrayList<>();
    for (Statement one : clause.statements()) {
      Statement said =
          parts.contains(one.at())
              ? new Statement(one.topic(), SAYS, List.of(), false, one.at())
              : one;
      if (!statements.contains(said)) {
        statements.add(said);
      }
    }
    return new Clause(clause.rule(), clause.beside(), statements);
  }
}
