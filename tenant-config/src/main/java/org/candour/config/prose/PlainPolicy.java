package org.candour.config.prose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PathwayLayout;
import org.candour.domain.rule.Rule;

/**
 * A partnership's policy in plain English, as the engine understands it. It is for approvers who
 * know the source documents but not the framework language.
 */
public record PlainPolicy(
    String partnership, int version, List<Glossary> glossaries, List<PolicyChapter> chapters) {
  public PlainPolicy {
    glossaries = List.copyOf(glossaries);
    chapters = List.copyOf(chapters);
  }

  public static PlainPolicy of(Framework framework) {
    FrameworkDisplayNames displayNames = new FrameworkDisplayNames(framework);
    List<PolicyChapter> chapters = new ArrayList<>();
    chapters.add(new PostChapterBuilder(displayNames).chapter());
    chapters.add(
        PolicyChapter.of(
            "bodies",
            "Boards, panels and groups",
            "bodies",
            framework.bodies().values().stream()
                .map(constitution -> new BodyChapterBuilder(displayNames, constitution).chapter())
                .toList()));
    framework
        .ofCase()
        .map(
            type ->
                PolicyChapter.of(
                    "case",
                    "Duties in every case",
                    "case duties",
                    PathwayLayout.of(type).steps().stream()
                        .map(step -> new StepChapterBuilder(displayNames, type, step).chapter())
                        .toList()))
        .ifPresent(chapters::add);
    framework.reviews().values().stream()
        .map(type -> new ReviewChapterBuilder(displayNames, type).chapter())
        .forEach(chapters::add);
    chapters.add(new EscalationChapterBuilder(displayNames).chapter());
    chapters.add(new GeneralChaptersBuilder(displayNames).duties());
    chapters.add(new GeneralChaptersBuilder(displayNames).reminders());
    chapters.add(new GeneralChaptersBuilder(displayNames).papers());
    chapters.add(new GeneralChaptersBuilder(displayNames).access());
    chapters.add(new RetentionChapterBuilder(displayNames).chapter());
    chapters.add(new LearningDescriber(displayNames).chapter());
    chapters.add(UnattachedRulesChapterBuilder.chapter(displayNames, chapters));
    return new PlainPolicy(
        framework.name(),
        framework.version(),
        new GlossaryBuilder(displayNames).all(),
        chapters.stream().filter(chapter -> chapter.allClauses().findAny().isPresent()).toList());
  }

  /** Returns every clause, in order. */
  public Stream<PolicyClause> clauses() {
    return chapters.stream().flatMap(PolicyChapter::allClauses);
  }

  /** Returns the sentences about a document path or, if it has none, about its nearest ancestor. */
  public List<String> sentencesAbout(String path) {
    List<PolicyStatement> all = clauses().flatMap(clause -> clause.statements().stream()).toList();
    List<PolicyStatement> policyStatements =
        all.stream().filter(policyStatement -> within(path, policyStatement.at())).toList();
    String nearest =
        all.stream()
            .map(PolicyStatement::at)
            .filter(at -> within(at, path))
            .max(Comparator.comparingInt(String::length))
            .orElse(path);
    return (policyStatements.isEmpty()
            ? all.stream().filter(policyStatement -> policyStatement.at().equals(nearest))
            : policyStatements.stream())
        .map(policyStatement -> PolicyStatement.joinLines(policyStatement.lines().toList()))
        .distinct()
        .toList();
  }

  /** Returns whether {@code part} is {@code path} or lies under it. */
  static boolean within(String path, String part) {
    return PolicyPath.of(part).isWithin(path);
  }

  /** Returns the rules that are attached to a section and so have an effect. */
  public Stream<Rule> attachedRules() {
    return chapters.stream()
        .filter(chapter -> !chapter.id().equals(UnattachedRulesChapterBuilder.ID))
        .flatMap(PolicyChapter::allClauses)
        .flatMap(PolicyClause::rules);
  }

  /** Returns every distinct rule in order, including additional rules. */
  public List<Rule> rules() {
    Map<String, Rule> rules = new LinkedHashMap<>();
    clauses()
        .flatMap(PolicyClause::rules)
        .forEach(rule -> rules.putIfAbsent(rule.id().value(), rule));
    return List.copyOf(rules.values());
  }

  /**
   * Returns the rules that depend on an interpretation of the source document, which the
   * partnership should confirm.
   */
  public List<Rule> rulesToConfirm() {
    return rules().stream().filter(rule -> rule.assumed().isPresent()).toList();
  }
}
