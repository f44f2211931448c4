package org.candour.config.example;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.engine.PaperEngine;
import org.candour.engine.access.MergedTable;

/**
 * Formats, in example notation, who can see the papers of an example's review and what they
 * contain.
 */
record ExamplePaperFormatter(ExampleRun run, Example example) {
  private static final String NOT = "not ";

  /** Returns the given names, prefixed with "not " for those who cannot see the paper. */
  Set<String> visibility(String paper, Set<String> people) {
    return people.stream()
        .map(name -> name.startsWith(NOT) ? name.substring(NOT.length()) : name)
        .map(person -> (canSee(paper, person) ? "" : NOT) + person)
        .collect(Collectors.toSet());
  }

  private boolean canSee(String paper, String person) {
    return PaperEngine.paperRestrictions(
            run.caseFile(), review(), paper, ExamplePeople.person(person), run.now())
        .isEmpty();
  }

  /** Returns the steps that the paper is drawn from, each with its agency if it has one. */
  Set<String> sources(String paper) {
    return PaperEngine.paperSources(run.caseFile(), review(), paper, run.now()).stream()
        .map(
            paperSource ->
                paperSource.step() + paperSource.agency().map(agency -> " " + agency).orElse(""))
        .collect(Collectors.toSet());
  }

  /** Returns the paper's merged entries in order, each as agency and date. */
  String entries(String paper) {
    return PaperEngine.mergedRows(run.caseFile(), review(), paper, run.now())
        .map(MergedTable::lines)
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
    return PaperEngine.draftPapers(run.caseFile(), review(), run.now());
  }

  private String review() {
    return run.review(example.requiredReview());
  }
}
