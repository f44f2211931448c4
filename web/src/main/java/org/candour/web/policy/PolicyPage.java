package org.candour.web.policy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.prose.Glossary;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.RuleLink;
import org.candour.web.common.Urls;

/**
 * View model of a policy in plain language.
 *
 * @param next text about the version that takes effect later; empty if none is published
 * @param readings the rules that rely on an interpretation of the source document
 * @param warnings the checker's warnings
 * @param about details of the version itself
 * @param names the glossaries of the names used in the chapters
 * @param doors links to actions, such as editing it or listing its versions
 * @param change the base URL for editing its sentences; empty if the user may not
 * @param update the URL of the offer of a newer bundled version; empty when there is none
 * @param chapters the chapters, nested
 */
public record PolicyPage(
    int version,
    String next,
    List<RuleNote> readings,
    List<WarningView> warnings,
    List<GlossaryView> about,
    List<ChapterView> chapters,
    List<GlossaryView> names,
    List<Link> doors,
    String change,
    String update) {
  static final String TITLE = "Your policy in plain words";

  /** A non-blocking warning about the document. */
  public record WarningView(String says, String mend, String where) {
    /** Maps the warnings of a published text, which always parses. */
    public static List<WarningView> all(String yaml, List<FrameworkError> warnings) {
      return warnings.isEmpty()
          ? List.of()
          : EditablePolicy.of(yaml).stream().flatMap(text -> all(text, warnings)).toList();
    }

    private static Stream<WarningView> all(EditablePolicy text, List<FrameworkError> warnings) {
      FormErrorFormatter plain = FormErrorFormatter.of(text);
      return warnings.stream()
          .map(
              frameworkError ->
                  new WarningView(
                      plain.message(frameworkError),
                      plain.suggestedFix(frameworkError),
                      text.breadcrumb(frameworkError.place().path())));
    }
  }

  /** A glossary of names and settings. */
  public record GlossaryView(String id, String title, List<TermView> terms) {}

  /** A name or setting. The reading is empty if no interpretation was needed. */
  public record TermView(String name, String means, String reading) {}

  public record ChapterView(
      String id, String title, List<ClauseView> clauses, List<ChapterView> chapters) {}

  /** Statements and the rules that they are based on. */
  public record ClauseView(List<StatementView> statements, List<RuleNote> rules) {}

  /**
   * One statement. Its topic is empty if it continues the previous one.
   *
   * @param spot the query string of its edit form's URL
   */
  public record StatementView(
      String topic, String says, List<RuleDescription> parts, boolean silent, String spot) {}

  /**
   * A rule shown beside a statement.
   *
   * @param anchor its HTML id; empty after its first occurrence
   * @param href a link to its first occurrence
   */
  public record RuleNote(
      String id,
      String anchor,
      String href,
      String says,
      String cites,
      String whenNotKept,
      String colour,
      String assumed) {}

  /** Describes a published version that takes effect later. */
  static String next(Framework next) {
    return "Version "
        + next.version()
        + " takes effect on "
        + LondonTime.format(next.inForceFrom())
        + ". "
        + Sentence.withFullStop(next.changes())
        + " Cases and reviews that have begun stay on the version that they began under.";
  }

  /** Returns a copy with action links and the base URL for editing sentences. */
  PolicyPage withLinks(List<Link> others, String part) {
    return new PolicyPage(
        version,
        next,
        readings,
        warnings,
        about,
        chapters,
        names,
        List.copyOf(others),
        part,
        update);
  }

  /** The same with a link to the offer of a newer bundled version. */
  PolicyPage withUpdate(String url) {
    return new PolicyPage(
        version, next, readings, warnings, about, chapters, names, doors, change, url);
  }

  public static PolicyPage of(PlainPolicy policy, String next, List<WarningView> warnings) {
    ChapterMapper writer = new ChapterMapper();
    List<ChapterView> chapters = policy.chapters().stream().map(writer::chapter).toList();
    List<GlossaryView> glossaries = policy.glossaries().stream().map(PolicyPage::glossary).toList();
    return new PolicyPage(
        policy.version(),
        next,
        policy.rulesToConfirm().stream().map(PolicyPage::note).toList(),
        warnings,
        glossaries.subList(0, 1),
        chapters,
        glossaries.subList(1, glossaries.size()),
        List.of(),
        "",
        "");
  }

  private static GlossaryView glossary(Glossary glossary) {
    return new GlossaryView(
        glossary.id(),
        glossary.title(),
        glossary.terms().stream()
            .map(term -> new TermView(term.name(), term.means(), term.reading().orElse("")))
            .toList());
  }

  private static RuleNote note(Rule rule, String anchor) {
    String id = rule.id().value();
    return new RuleNote(
        id,
        anchor,
        RuleLink.to(id),
        rule.says(),
        rule.cites().words(),
        PolicyClause.describeEnforcement(rule),
        colour(rule),
        rule.assumed().orElse(""));
  }

  /** Builds a rule note without an anchor, for use on other pages. */
  public static RuleNote note(Rule rule) {
    return note(rule, "");
  }

  private static String colour(Rule rule) {
    return switch (rule.level()) {
      case REFUSE -> "red";
      case REFUSE_UNLESS_REASON -> "orange";
      case WARN -> "yellow";
      case REMIND -> "blue";
      case INFORM -> "grey";
    };
  }

  /** Maps the chapters in order, anchoring each rule at its first occurrence. */
  private static final class ChapterMapper {
    private final Set<String> placed = new HashSet<>();

    ChapterView chapter(PolicyChapter chapter) {
      return new ChapterView(
          chapter.id(),
          chapter.title(),
          chapter.clauses().stream().map(this::clause).toList(),
          chapter.chapters().stream().map(this::chapter).toList());
    }

    private ClauseView clause(PolicyClause clause) {
      List<RuleNote> rules = new ArrayList<>();
      rules.add(placed(clause.rule()));
      clause.beside().forEach(rule -> rules.add(placed(rule)));
      return new ClauseView(statements(clause.statements(), clause.rule().id().value()), rules);
    }

    private RuleNote placed(Rule rule) {
      String id = rule.id().value();
      return note(rule, placed.add(id) ? RuleLink.anchor(id) : "");
    }

    private static List<StatementView> statements(List<PolicyStatement> all, String rule) {
      List<StatementView> views = new ArrayList<>();
      String topic = "";
      for (PolicyStatement policyStatement : all) {
        String shown = policyStatement.topic().equals(topic) ? "" : policyStatement.topic();
        String spot = "?at=" + Urls.encode(policyStatement.at()) + "&rule=" + Urls.encode(rule);
        views.add(
            new StatementView(
                shown,
                policyStatement.says(),
                policyStatement.parts(),
                policyStatement.silent(),
                spot));
        topic = policyStatement.topic();
      }
      return views;
    }
  }
}
