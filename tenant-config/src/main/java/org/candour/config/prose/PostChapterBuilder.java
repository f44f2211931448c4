package org.candour.config.prose;

import java.util.Optional;
import org.candour.domain.body.Post;
import org.candour.domain.rule.Rule;

/** Builds the chapter on posts that have their own rules. */
record PostChapterBuilder(FrameworkDisplayNames displayNames) {
  PolicyChapter chapter() {
    ClauseCollector clauses = new ClauseCollector(displayNames, "posts");
    displayNames
        .framework()
        .posts()
        .values()
        .forEach(post -> post(post, clauses.forKey(post.id())));
    return clauses.chapter("appointments", "Appointments to roles");
  }

  private void post(Post post, ClauseCollector clauses) {
    EligibilityDescriber eligible = eligible(displayNames, post);
    Optional<Rule> rule = post.rule().or(eligible::rule);
    rule.ifPresent(postRule -> eligible.addTo(clauses, postRule));
    post.rule()
        .filter(
            postRule ->
                post.perReview()
                    || post.inEvery()
                    || post.agency().isPresent()
                    || eligible.all().findAny().isEmpty())
        .ifPresent(
            postRule -> clauses.addStatement(postRule, "Eligibility", describeHolders(post)));
  }

  static EligibilityDescriber eligible(FrameworkDisplayNames displayNames, Post post) {
    return new EligibilityDescriber(
        displayNames, post.eligibility(), "to the role of " + post.name());
  }

  private String describeHolders(Post post) {
    if (post.perReview()) {
      return "The " + post.name() + " is appointed to one review at a time, and needs no agency.";
    }
    if (post.inEvery()) {
      return "Every agency should have its own "
          + post.name()
          + ". Agencies without one are flagged.";
    }
    return post.agency()
        .map(
            agency ->
                "The "
                    + post.name()
                    + " must be from "
                    + displayNames.register().agencyName(agency)
                    + ".")
        .orElse("The " + post.name() + " can be from any organisation.");
  }
}
