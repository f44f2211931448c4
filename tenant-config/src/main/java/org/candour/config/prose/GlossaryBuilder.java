package org.candour.config.prose;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.prose.Glossary.Term;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Post;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.RuleDescription;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;

/**
 * Builds the glossaries of the plain-English policy: version settings, local terms, shared names,
 * organisations and posts.
 */
record GlossaryBuilder(FrameworkDisplayNames displayNames) {
  List<Glossary> all() {
    return List.of(
            new Glossary("version", "About this version", version()),
            new Glossary("own-words", "Local terms", ownWords()),
            new Glossary("groups", "Shared names", groups()),
            new Glossary("organisations", "Organisations", organisations()),
            new Glossary("posts", "Roles", posts()),
            new Glossary("themes", "Themes", new LearningDescriber(displayNames).themes()),
            new Glossary(
                "survey-questions",
                "Course survey questions",
                new LearningDescriber(displayNames).questions()))
        .stream()
        .filter(glossary -> !glossary.terms().isEmpty())
        .toList();
  }

  private Framework framework() {
    return displayNames.framework();
  }

  private List<Term> version() {
    Framework f = framework();
    List<String> documents =
        f.rules().values().stream().map(rule -> rule.cites().document()).distinct().toList();
    List<Term> terms = new ArrayList<>();
    terms.add(Term.of("Version", Integer.toString(f.version()), "version"));
    terms.add(Term.of("In force from", LondonTime.format(f.inForceFrom()), "in force from"));
    terms.add(Term.of("What changed", f.changes(), "changes"));
    terms.add(Term.of("Changes approved by", approving(), "changes approved by"));
    terms.add(
        Term.of(
            RetentionChapterBuilder.TITLE,
            new RetentionChapterBuilder(displayNames).notSet(),
            RetentionChapterBuilder.AT));
    terms.add(Term.of("Source documents", Sentence.and(documents), "documents"));
    terms.add(
        Term.of(
            "Working days",
            "Monday to Friday, excluding the bank holidays of " + region(),
            "calendar"));
    terms.add(
        new Term(
            "Numbered days",
            "Where a rule refers to a numbered day, " + f.counting().displayText() + ".",
            f.assumedCounting(),
            "calendar"));
    return terms;
  }

  private String approving() {
    return framework().approvingPosts().isEmpty()
        ? "Not set, so any member of the business unit who did not write the changes"
        : "The "
            + Sentence.or(
                framework().approvingPosts().stream()
                    .map(displayNames.register()::postName)
                    .toList())
            + ", provided that they did not write the changes";
  }

  private String region() {
    return java.util.Arrays.stream(framework().bankHolidays().split("-"))
        .map(word -> word.equals("and") ? word : Sentence.capitalise(word))
        .collect(Collectors.joining(" "));
  }

  private List<Term> ownWords() {
    return framework().localTerms().entrySet().stream()
        .map(e -> Term.of(Sentence.capitalise(e.getKey()), e.getValue(), "words." + e.getKey()))
        .toList();
  }

  private List<Term> groups() {
    return framework().tags().entrySet().stream()
        .filter(e -> !displayNames.tagged(e.getKey()).isEmpty())
        .map(
            e ->
                Term.of(
                    Sentence.capitalise(e.getValue()),
                    Sentence.and(displayNames.tagged(e.getKey())),
                    "tags." + e.getKey()))
        .toList();
  }

  private List<Term> organisations() {
    return framework().policyAgencies().stream()
        .map(agency -> Term.of(agency.name(), agency(agency), "agencies." + agency.id()))
        .toList();
  }

  private String agency(Agency agency) {
    List<String> parts = new ArrayList<>(tags(agency.tags(), "Included in: "));
    agency.follows().ifPresent(former -> parts.add("Replaced " + former));
    agency.tookOver().values().forEach(former -> parts.add("Took over " + former));
    return parts.isEmpty() ? "A partner organisation" : String.join(". ", parts);
  }

  private List<String> tags(Set<String> tags, String before) {
    List<String> names = tags.stream().map(displayNames::tag).sorted().toList();
    return names.isEmpty() ? List.of() : List.of(before + Sentence.and(names));
  }

  private List<Term> posts() {
    return framework().posts().values().stream()
        .map(post -> Term.of(post.name(), post(post), "posts." + post.id()))
        .toList();
  }

  private static String otherwise(Post post) {
    return post.inEvery() ? "One in every organisation" : "Not tied to one organisation";
  }

  private String post(Post post) {
    List<String> parts = new ArrayList<>();
    post.agency().ifPresent(agency -> parts.add(displayNames.register().agencyName(agency)));
    parts.addAll(tags(post.tags(), "Included in: "));
    EligibilityDescriber eligible = PostChapterBuilder.eligible(displayNames, post);
    if (post.rule().isEmpty() && eligible.rule().isEmpty()) {
      eligible.all().map(RuleDescription::line).forEach(parts::add);
    }
    return parts.isEmpty() ? otherwise(post) : String.join(". ", parts);
  }
}
