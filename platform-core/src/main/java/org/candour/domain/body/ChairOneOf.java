package org.candour.domain.body;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;

/** A chair rule under which the chair is chosen from the given posts, optionally for a term. */
public record ChairOneOf(List<String> posts, Optional<ChairTerm> term) implements ChairRule {
  public ChairOneOf {
    posts = List.copyOf(posts);
  }

  @Override
  public Chair chair(Facts facts, LocalDate day, Register register) {
    return new Chair(
        Chair.State.SET,
        Set.copyOf(posts),
        Optional.empty(),
        "The chair is one of: "
            + Sentence.and(posts.stream().map(register::postName).toList())
            + "."
            + term.map(chairTerm -> chairTerm.describeStatus(day)).orElse(""));
  }

  @Override
  public RuleDescription describe(Register register, Vocabulary vocabulary) {
    return RuleDescription.of(
        "The chair is one of: "
            + Sentence.or(posts.stream().map(post -> "the " + register.postName(post)).toList())
            + "."
            + term.map(chairTerm -> " " + chairTerm.describe()).orElse(""));
  }
}
