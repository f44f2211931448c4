package org.candour.config.example;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.engine.Engine;
import org.candour.engine.access.Merged;

/**
 * Formats, in example notation, who can see the papers of an example's review and what they
 * contain.
 */
record PaperWords(ExampleRun run, Example example) {
  private static final String NOT = "not ";

  /** Returns the given names, prefixed with "not " for those who cannot see the paper. */
  Set<String> sees(String paper, Set<String> people) {
    return people.stream()
        .map(one -> one.startsWith(NOT) ? one.substring(NOT.length()) : one)
        .map(person -> (maySee(paper, person) ? "" : NOT) + person)
        .collect(Collectors.toSet());
  }

  private boolean maySee(String paper, String person) {
    return Engine.maySee(run.caseFile(), review(), paper, ExamplePeople.person(person), run.now())
        .isEmpty();
  }

  /** Returns the steps that the paper is drawn from, each with its agency if it has one. */
  Set<String> drawn(String paper) {
    return Engine.drawn(run.caseFile(), review(), paper, run.now()).stream()
        .map(one -> one.step() + one.agency().map(agency -> " " + agency).orElse(""))
        .collect(Collectors.toSet());
  }

  /** Returns the paper's merged entries in order, each as agency and date. */
  String entries(String paper) {
    return Engine.merged(run.caseFile(), review(), paper, run.now())
        .map(Merged::lines)
        .orElse(List.of())
        .stream()
        .map(
            line ->
                line.agency().orElse("")
                    + " "
                    + line.when().map(when -> when.day().toString()).orElse("no date"))
        .map(String::strip)
        .collect(Collectors.joining(", "));
  }

  /** Returns the papers that are currently drafts. */
  Set<String> drafts() {
    return Engine.drafts(run.caseFile(), review(), run.now());
  }

  private String review() {
    return run.review(
        example.review().orElseThrow(() -> new Cannot("The example names no review.")));
  }
}
