package org.candour.application.records.subjectaccess;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.identifiers.IdentifierSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.application.common.identifiers.PersonName;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.engine.matching.WordIndex;

/**
 * Replaces chosen names in generated text.
 *
 * <p>Each part of a name is replaced too, since records say "Sam" or "Mr Reed" more often than "Sam
 * Reed". A part is kept only within the requester's own full name, or as the month of a date.
 */
public final class NameRedactor {
  /** The most names to redact from one bundle. */
  public static final int MAX_NAMES = 500;

  private static final String MARK = "[redacted]";
  private static final Pattern DATE =
      Pattern.compile("\\b\\d{1,2} (March|April|May|June|August) \\d{4}\\b");

  private final List<PersonName> names;
  private final Set<String> parts = new HashSet<>();
  private final List<PersonName> requester;

  /** Finds the names that nobody chose, and spares their use as everyday words. */
  private final IdentifierSearch recorded;

  NameRedactor(List<String> names, List<String> recordedNames, PersonQuery requester) {
    this.recorded =
        new IdentifierSearch(CaseIdentifiers.none().withNames(String.join(";", recordedNames)));
    this.names = names.stream().map(PersonName::of).toList();
    this.requester = requester.names().stream().filter(name -> name.words().size() > 1).toList();
    this.names.forEach(this::addParts);
  }

  /** Why these names cannot be redacted, as a message to the user. */
  public static Optional<String> problemWith(List<String> names) {
    return PersonQuery.problemWith(names, MAX_NAMES);
  }

  /** An address or a telephone number is redacted only as a whole. */
  private void addParts(PersonName name) {
    if (String.join("", name.words()).chars().anyMatch(Character::isDigit)) {
      return;
    }
    List<String> words = name.parts();
    parts.addAll(words);
    for (int i = 1; i < words.size(); i++) {
      parts.add(words.get(i - 1) + words.get(i));
    }
    if (words.size() > 1) {
      String first = words.get(0);
      String last = words.get(words.size() - 1);
      // As in email addresses and file names: "sreed", "samreed", "reedsam".
      parts.addAll(List.of(first.charAt(0) + last, first + last, last + first));
    }
  }

  /** The paper with every text redacted, including the title that becomes its metadata. */
  GeneratedPaper redact(GeneratedPaper paper) {
    return new GeneratedPaper(
        redact(paper.title()),
        paper.marking(),
        PlainPassages.of(paper.passages()).stream()
            .map(passage -> rewrite(passage, this::redact))
            .toList());
  }

  /** Returns the passage with a change made to each of its texts. */
  static Passage rewrite(Passage passage, UnaryOperator<String> change) {
    if (passage instanceof Passage.Words words) {
      return new Passage.Words(change.apply(words.text()));
    }
    if (passage instanceof Passage.Heading heading) {
      return new Passage.Heading(change.apply(heading.text()));
    }
    if (passage instanceof Passage.Subheading subheading) {
      return new Passage.Subheading(change.apply(subheading.text()));
    }
    if (passage instanceof Passage.Points || passage instanceof Passage.Items) {
      return new Passage.Points(PlainPassages.texts(passage).map(change).toList());
    }
    if (passage instanceof Passage.Answer answer) {
      return new Passage.Answer(change.apply(answer.question()), change.apply(answer.text()));
    }
    if (passage instanceof Passage.Picture picture) {
      // names cannot be removed from a picture, so its description takes its place
      return new Passage.Words(change.apply(picture.drawing().description()));
    }
    Passage.Table table = (Passage.Table) passage;
    return new Passage.Table(
        change.apply(table.name()),
        table.heads().stream().map(change).toList(),
        table.rows().stream().map(row -> row.stream().map(change).toList()).toList());
  }

  String redact(String text) {
    WordIndex words = new WordIndex(text);
    BitSet hidden = new BitSet();
    parts.forEach(
        part -> words.findWord(part).forEach(span -> hidden.set(span.start(), span.end())));
    recorded.in(new IndexedText(text)).stream()
        .filter(hit -> hit.kind() == IdentifierKind.NAME)
        .forEach(hit -> hidden.set(hit.start(), hit.end()));
    for (PersonName own : requester) {
      words.findPhrase(own.words()).forEach(span -> hidden.clear(span.start(), span.end()));
    }
    DATE.matcher(text).results().forEach(date -> hidden.clear(date.start(), date.end()));
    for (PersonName name : names) {
      words.findPhrase(name.words()).forEach(span -> hidden.set(span.start(), span.end()));
    }
    return replace(text, hidden);
  }

  static String replace(String text, BitSet hidden) {
    StringBuilder result = new StringBuilder();
    int position = 0;
    for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(position)) {
      result.append(text, position, start).append(MARK);
      position = hidden.nextClearBit(start);
    }
    return result.append(text, position, text.length()).toString();
  }
}
