package org.candour.config.plain;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.framework.Framework;
import org.candour.rule.Rule;

/**
 * A partnership's policy in plain English, as the engine understands it. It is for approvers who
 * know the source documents but not the framework language.
 */
public record PlainPolicy(
    String partnership, int version, List<Glossary> glossaries, List<Chapter> chapters) {
  public PlainPolicy {
    glossaries = List.copyOf(glossaries);
    chapters = List.copyOf(chapters);
  }

  public static PlainPolicy of(Framework framework) {
    Naming naming = new Naming(framework);
    List<Chapter> chapters = new ArrayList<>();
    chapters.add(new PostChapter(naming).chapter());
    chapters.add(
        Chapter.of(
            "bodies",
            "Boards, panels and groups",
            "bodies",
            framework.bodies().values().stream()
                .map(its -> new BodyChapter(naming, its).chapter())
                .toList()));
    framework
        .ofCase()
        .map(
            type ->
                Chapter.of(
                    "case",
                    "The case itself, whatever review follows",
                    "case duties",
                    type.steps().stream()
                        .map(step -> new StepChapter(naming, type, step).chapter())
                        .toList()))
        .ifPresent(chapters::add);
    framework.reviews().values().stream()
        .map(type -> new ReviewChapter(naming, type).chapter())
        .forEach(chapters::add);
    chapters.add(new LadderChapter(naming).chapter());
    chapters.add(new StandingChapter(naming).duties());
    chapters.add(new StandingChapter(naming).reminders());
    chapters.add(new StandingChapter(naming).papers());
    chapters.add(new StandingChapter(naming).access());
    chapters.add(new RetentionChapter(naming).chapter());
    chapters.add(OtherRules.chapter(naming, chapters));
    return new PlainPolicy(
        framework.name(),
        framework.version(),
        new Glossaries(naming).all(),
        chapters.stream().filter(chapter -> chapter.all().findAny().isPresent()).toList());
  }

  /** Returns every clause, in order. */
  public Stream<Clause> clauses() {
    return chapters.stream().flatMap(Chapter::all);
  }

  /** Returns the sentences about a document path or, if it has none, about its nearest ancestor. */
  public List<String> saying(String path) {
    List<Statement> all = clauses().flatMap(clause -> clause.statements().stream()).toList();
    List<Statement> there = all.stream().filter(one -> within(path, one.at())).toList();
    String nearest =
        all.stream()
            .map(Statement::at)
            .filter(at -> within(at, path))
            .max(Comparator.comparingInt(String::length))
            .orElse(path);
    return (there.isEmpty() ? all.stream().filter(one -> one.at().equals(nearest)) : there.stream())
        .map(one -> Statement.inOne(one.lines().toList()))
        .distinct()
        .toList();
  }

  /** Returns whether {@code part} is {@code path} or lies under it. */
  static boolean within(String path, String part) {
    return path.equals(part) || part.startsWith(path + ".") || part.startsWith(path + "[");
  }

  /** Returns the rules that are attached to a section and so have an effect. */
  public Stream<Rule> carried() {
    return chapters.stream()
        .filter(chapter -> !chapter.id().equals(OtherRules.ID))
        .flatMap(Chapter::all)
        .flatMap(Clause::rules);
  }

  /** Returns every distinct rule in order, including additional rules. */
  public List<Rule> rules() {
    Map<String, Rule> rules = new LinkedHashMap<>();
    clauses().flatMap(Clause::rules).forEach(rule -> rules.putIfAbsent(rule.id().value(), rule));
    return List.copyOf(rules.values());
  }

  /**
   * Returns the rules that depend on an interpretation of the source document, which the
   * partnership should confirm.
   */
  public List<Rule> readings() {
    return rules().stream().filter(rule -> rule.assumed().isPresent()).toList();
  }
}
