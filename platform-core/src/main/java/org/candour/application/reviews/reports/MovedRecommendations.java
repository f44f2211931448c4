package org.candour.application.reviews.reports;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SuggestedItems;
import org.candour.document.write.pdf.Passage;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.Attribution;

/**
 * Takes newly listed recommendations out of the text that suggested them. Only whole lines that the
 * list repeats are taken, so no other words are lost.
 */
record MovedRecommendations(List<String> items) {
  /** Returns a save of a section without them. */
  ReportCommand.SaveReportSection from(
      ReportSection section, ReportCommand.SaveReportSection save) {
    Map<String, String> answers = new HashMap<>(save.answers());
    for (ReportQuestion question : section.questions()) {
      String answer = answers.getOrDefault(question.id(), question.answer());
      String rest = from(question.label(), ReportText.plain(answer));
      if (!rest.equals(answer) && (!rest.isEmpty() || question.listed() || !question.required())) {
        answers.put(question.id(), rest);
      }
    }
    ReportText.Format format = ReportText.Format.of(save.markdown());
    return new ReportCommand.SaveReportSection(
        save.review(),
        save.section(),
        save.text().map(text -> from(section.template().name(), new ReportText(text, format))),
        save.revision(),
        answers,
        save.markdown(),
        save.recommendations(),
        save.earlierBoxes());
  }

  private String from(String heading, ReportText text) {
    // Saving text that has words withheld would lose those words.
    if (items.isEmpty() || text.source().contains(RestrictedWords.MARKER)) {
      return text.source();
    }
    List<String> lines = text.source().lines().toList();
    List<String> plain =
        lines.stream()
            .map(
                line ->
                    new ReportText(Attribution.removeFrom(line).strip(), text.format()).asPlain())
            .toList();
    List<Integer> offered =
        IntStream.range(0, lines.size())
            .filter(line -> !lines.get(line).isBlank())
            .dropWhile(
                line ->
                    !SuggestedRecommendations.mentionedIn(heading)
                        && !SuggestedRecommendations.opens(plain.get(line)))
            .boxed()
            .toList();
    List<String> words = offered.stream().map(plain::get).map(SuggestedItems::unmarked).toList();
    Set<Integer> taken = new HashSet<>();
    for (String item : items) {
      List<String> sought =
          item.lines().filter(line -> !line.isBlank()).map(SuggestedItems::unmarked).toList();
      int start = Collections.indexOfSubList(words, sought);
      if (start >= 0) {
        taken.addAll(offered.subList(start, start + sought.size()));
      }
    }
    if (taken.isEmpty()) {
      return text.source();
    }
    // The list prints its own title, so one with nothing left under it goes too.
    if (SuggestedRecommendations.isTitle(words.get(0))
        && offered.stream()
            .skip(1)
            .takeWhile(
                line -> taken.contains(line) || !isSubheading(text.map(all -> lines.get(line))))
            .allMatch(taken::contains)) {
      taken.add(offered.get(0));
    }
    return IntStream.range(0, lines.size())
        .filter(line -> !taken.contains(line))
        .mapToObj(lines::get)
        .collect(Collectors.joining("\n"))
        .replaceAll("\n{3,}", "\n\n")
        .strip();
  }

  private static boolean isSubheading(ReportText line) {
    return line.passages().stream().anyMatch(Passage.Subheading.class::isInstance);
  }
}
