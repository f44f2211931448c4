package org.candour.application.records.subjectaccess;

import java.util.List;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;

/**
 * Makes each part of a record a choice of its own. No search finds every way of saying where
 * someone lives, and even a heading or an author can name her surgery or her refuge. So a person
 * must read everything that a part would print before it is sent.
 */
final class FreeText {
  private FreeText() {}

  /** Returns the record with a topic on each section, and on each file's name. */
  static HeldRecord heldBackIn(HeldRecord held) {
    return held.withContent(
        held.sections().stream().map(FreeText::heldBack).toList(),
        held.files().stream().map(FreeText::heldBack).toList());
  }

  private static RecordSection heldBack(RecordSection section) {
    Stream<Passage> content =
        section.lines().stream()
            .filter(line -> line.topics().stream().noneMatch(Topic::warns))
            .map(RecordLine::passage);
    List<String> texts =
        Stream.concat(
                Stream.of(section.byline()),
                Stream.concat(section.context().stream(), content).flatMap(FreeText::quoted))
            .filter(text -> !text.isBlank())
            .toList();
    return new RecordSection(
        section.title(),
        section.titleSearched(),
        section.byline(),
        section.context(),
        section.lines(),
        plus(section.topics(), Topic.freeText(section.title(), texts)));
  }

  private static Stream<String> quoted(Passage passage) {
    return passage instanceof Passage.Answer answer
        ? Stream.of(answer.question() + ": " + answer.text())
        : PlainPassages.texts(passage);
  }

  private static HeldRecord.Attachment heldBack(HeldRecord.Attachment attachment) {
    Topic name = Topic.freeText("The list of attachments", List.of(attachment.file().name()));
    return new HeldRecord.Attachment(
        attachment.where(), attachment.file(), plus(attachment.topics(), name));
  }

  private static List<Topic> plus(List<Topic> topics, Topic further) {
    return Stream.concat(topics.stream(), Stream.of(further)).toList();
  }
}
