package org.candour.application.reviews.publication;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.files.StoredFileService;
import org.candour.document.read.compare.OriginalWords;
import org.candour.document.read.compare.WordComparison;
import org.candour.document.read.text.DocumentText;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.worker.FileContent;
import org.candour.document.worker.UnreadableFileException;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.tenancy.PartnershipId;

/**
 * How the visible words of a PDF copy compare with those of the signed-off version.
 *
 * @param total the number of differences, of which only the first may be listed
 * @param notCompared why the two could not be compared, as a sentence
 */
public record CopyCheck(
    List<WordComparison.Difference> differences, int total, Optional<String> notCompared) {
  private static final int MAX_LISTED = 100;

  /** What a result counts for in the cache, besides its words. */
  private static final int BASE_BYTES = 1 << 10;

  /** Compares two stored files, unless the result is still kept. Call it outside a transaction. */
  static CopyCheck ofStored(
      StoredFileService files,
      PartnershipId partnership,
      AttachedFile original,
      AttachedFile copy) {
    try {
      return files
          .results(partnership)
          .get(
              List.of(original.id(), copy.id()),
              original.type(),
              CopyCheck.class,
              check -> BASE_BYTES + 2 * check.differences().toString().length(),
              () ->
                  of(
                      new UploadReader(partnership.value()),
                      files.content(partnership, original.id(), original.length()),
                      original.type(),
                      files.content(partnership, copy.id(), copy.length())));
    } catch (UnreadableFileException e) {
      return notCompared("Candour could not read one of the two files.");
    } catch (IOException e) {
      return notCompared(UploadReader.BUSY + " " + UploadReader.TRY_AGAIN);
    }
  }

  /** Reads both files in a worker. It throws if another attempt might succeed. */
  static CopyCheck of(UploadReader reader, FileContent original, String type, FileContent copy)
      throws IOException, UnreadableFileException {
    String reading = "the signed-off version";
    try {
      Optional<OriginalWords> words = words(reader, original, type);
      if (words.isEmpty()) {
        return notCompared("Candour could not read the words of the signed-off version.");
      }
      reading = "the PDF";
      List<String> pages = reader.pagesAsDrawn(copy);
      if (pages.stream().allMatch(String::isBlank)) {
        return notCompared("The PDF has no text that Candour can read. It may be a scan.");
      }
      List<WordComparison.Difference> all = WordComparison.of(words.get(), pages);
      return new CopyCheck(all.stream().limit(MAX_LISTED).toList(), all.size(), Optional.empty());
    } catch (UnreadableFileException e) {
      if (e.reason() == UnreadableFileException.Reason.STOPPED
          || UploadReader.conversionAdvice(e).isPresent()) {
        throw e;
      }
      return notCompared("Candour could not read " + reading + ".");
    }
  }

  private static Optional<OriginalWords> words(UploadReader reader, FileContent file, String type)
      throws IOException, UnreadableFileException {
    Optional<OriginalWords> words =
        type.equals("application/pdf")
            ? Optional.of(OriginalWords.ofPages(reader.pagesAsDrawn(file)))
            : Optional.of(reader.visibleBlocks(file, type))
                .filter(
                    text ->
                        !text.has(DocumentText.Feature.TRUNCATED)
                            && !text.has(DocumentText.Feature.SHAPE_IN_FRONT))
                .map(OriginalWords::of);
    return words.filter(found -> !found.isEmpty());
  }

  static CopyCheck notCompared(String why) {
    return new CopyCheck(List.of(), 0, Optional.of(why));
  }

  /** Whether the two were compared, and have the same words. */
  public boolean matches() {
    return total == 0 && notCompared.isEmpty();
  }
}
