package org.candour.api.policy;

import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.api.common.problem.RuleResponse;
import org.candour.config.prose.Glossary;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyClause;
import org.candour.config.prose.PolicyStatement;
import org.candour.domain.rule.RuleDescription;

/** A policy in plain English, with the rule behind each statement. */
public record PolicyResponse(
    String partnership,
    int version,
    List<GlossaryResponse> glossaries,
    List<ChapterResponse> chapters)
    implements JsonResponse {

  /** A glossary of names and settings. */
  public record GlossaryResponse(String id, String title, List<TermResponse> terms) {
    static GlossaryResponse of(Glossary glossary) {
      return new GlossaryResponse(
          glossary.id(),
          glossary.title(),
          glossary.terms().stream().map(TermResponse::of).toList());
    }
  }

  /**
   * A name or setting and its meaning.
   *
   * @param reading the interpretation used where the document is unclear
   */
  public record TermResponse(String name, String means, Optional<String> reading) {
    static TermResponse of(Glossary.Term term) {
      return new TermResponse(term.name(), term.means(), term.reading());
    }
  }

  /** A titled section. */
  public record ChapterResponse(
      String id, String title, List<ClauseResponse> clauses, List<ChapterResponse> chapters) {
    static ChapterResponse of(PolicyChapter chapter) {
      return new ChapterResponse(
          chapter.id(),
          chapter.title(),
          chapter.clauses().stream().map(ClauseResponse::of).toList(),
          chapter.chapters().stream().map(ChapterResponse::of).toList());
    }
  }

  /**
   * A rule and statements of how the engine applies it.
   *
   * @param beside further rules attached to the same section of the framework
   */
  public record ClauseResponse(
      RuleResponse rule, List<RuleResponse> beside, List<StatementResponse> statements) {
    static ClauseResponse of(PolicyClause clause) {
      return new ClauseResponse(
          RuleResponse.of(clause.rule()),
          clause.additionalRules().stream().map(RuleResponse::of).toList(),
          clause.statements().stream().map(StatementResponse::of).toList());
    }
  }

  /**
   * A statement about a rule.
   *
   * @param topic its subject, in a word or two
   * @param silent whether it reports that the framework sets nothing
   */
  public record StatementResponse(
      String topic, String says, List<SayingResponse> parts, boolean silent) {
    static StatementResponse of(PolicyStatement statement) {
      return new StatementResponse(
          statement.topic(),
          statement.message(),
          statement.parts().stream().map(SayingResponse::of).toList(),
          statement.silent());
    }
  }

  /** A line of text with its nested lines. */
  public record SayingResponse(String says, List<SayingResponse> parts) {
    static SayingResponse of(RuleDescription description) {
      return new SayingResponse(
          description.message(), description.parts().stream().map(SayingResponse::of).toList());
    }
  }

  static PolicyResponse of(PlainPolicy policy) {
    return new PolicyResponse(
        policy.partnership(),
        policy.version(),
        policy.glossaries().stream().map(GlossaryResponse::of).toList(),
        policy.chapters().stream().map(ChapterResponse::of).toList());
  }
}
