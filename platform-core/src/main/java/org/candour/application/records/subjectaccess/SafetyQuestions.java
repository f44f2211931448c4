package org.candour.application.records.subjectaccess;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;

/**
 * Where a policy asks how people are being kept safe: in a question with that meaning, in a section
 * of a report that is drafted from one, and in that section's questions that have no other meaning.
 */
final class SafetyQuestions {
  private final Set<String> questions = new HashSet<>();
  private final Set<String> sections = new HashSet<>();

  SafetyQuestions(List<Framework> versions) {
    for (Framework version : versions) {
      Set<String> safety = idsMeaning(Meaning.PRESENT_SAFETY, version);
      Set<String> unexplained = idsMeaning(Meaning.UNKNOWN, version);
      questions.addAll(safety);
      for (ReviewType type : version.pathways()) {
        for (ReportTemplate.Section section :
            type.report().map(ReportTemplate::sections).orElse(List.of())) {
          if (section.answers().stream().anyMatch(safety::contains)) {
            sections.add(section.id());
            section.answers().stream().filter(unexplained::contains).forEach(questions::add);
          }
        }
      }
    }
  }

  private static Set<String> idsMeaning(Meaning meaning, Framework version) {
    return Stream.concat(version.facts().values().stream(), version.questions().stream())
        .filter(question -> question.meaning() == meaning)
        .map(Field::id)
        .collect(Collectors.toSet());
  }

  boolean hasQuestion(String id) {
    return questions.contains(id);
  }

  boolean hasSection(String id) {
    return sections.contains(id);
  }
}
