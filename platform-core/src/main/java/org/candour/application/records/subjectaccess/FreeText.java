package org.candour.application.records.subjectaccess;

import java.util.List;
import java.util.stream.Stream;
import org.candour.document.write.pdf.PlainPassages;

/**
 * Makes each part of a record that has typed words a choice of its own. No search finds every way
 * of saying where someone lives, so a person must read those words before they are sent.
 */
final class FreeText {
  private FreeText() {}

  /** Returns the record with a topic on each such section, and on each file's name. */
  static HeldRecord heldBackIn(HeldRecord held) {
    return held.withContent(
        held.sections().stream().map(FreeText::heldBack).toList(),
        held.files().stream().map(FreeText::heldBack).toList());
  }

  private static RecordSection heldBack(RecordSection section) {
    List<String> texts =
        Stream.concat(
                section.context().stream().flatMap(PlainPassages::texts),
                section.lines().stream()
                    .filter(line -> line.typed() && line.topics().stream().noneMatch(Topic::warns))
                    .map(RecordLine::passage)
                    .flatMap(RecordSection::texts))
            .filter(text -> !text.isBlank())
            .toList();
    return texts.isEmpty()
        ? section
        : new RecordSection(
            section.title(),
            section.titleSearched(),
            section.byline(),
            section.context(),
            section.lines(),
            plus(section.topics(), Topic.freeText(section.title(), texts)));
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
