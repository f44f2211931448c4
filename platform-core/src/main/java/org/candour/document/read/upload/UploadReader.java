package org.candour.document.read.upload;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.candour.document.read.inspect.InspectedText;
import org.candour.document.read.inspect.TextInspector;
import org.candour.document.read.office.OfficeFile;
import org.candour.document.read.office.OfficeFormat;
import org.candour.document.read.office.OfficeInspector;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.TableReader;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.document.read.text.DocumentText;
import org.candour.document.read.text.FileTables;
import org.candour.document.read.text.TextExtractor;
import org.candour.document.worker.FileContent;
import org.candour.document.worker.FileTask;
import org.candour.document.worker.UnreadableFileException;
import org.candour.document.worker.UnreadableFileException.Reason;
import org.candour.document.worker.WorkerPool;
import org.candour.document.write.pdf.Logo;
import org.candour.document.write.pdf.PdfLockDetector;

/**
 * Reads uploaded files in a worker. An {@link IOException} means that the file is not at fault, and
 * that it is worth trying again.
 *
 * @param partnership whose turn with the workers is used
 */
public record UploadReader(String partnership) {
  /** What to tell a user after an {@link IOException}. */
  public static final String BUSY = "The service is busy reading other files.";

  public static final String TRY_AGAIN = "Try again in a minute.";

  /** For a file that belongs to no partnership yet. */
  public static final UploadReader UNOWNED = new UploadReader("");

  private static final WorkerPool WORKERS = new WorkerPool();
  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  /** Identifies a ZIP or OLE container. */
  public OfficeFile identify(FileContent file) throws IOException {
    try {
      return run(file, content -> OfficeInspector.inspect(content).orElseThrow());
    } catch (UnreadableFileException e) {
      return OfficeFile.plain(OfficeFormat.DAMAGED);
    }
  }

  /** Returns whether a PDF is known to need a password or certificate. */
  public boolean isLocked(FileContent pdf) throws IOException {
    try {
      return run(pdf, PdfLockDetector::isLocked);
    } catch (UnreadableFileException e) {
      return false;
    }
  }

  /** Returns the paragraphs and tables that a reader of the file sees, in order. */
  public DocumentText visibleBlocks(FileContent file, String mediaType)
      throws IOException, UnreadableFileException {
    if (file.length() > TextExtractor.MAX_FILE_BYTES) {
      throw new UnreadableFileException(Reason.TOO_LARGE);
    }
    return run(
        file,
        content -> {
          DocumentText text =
              TextExtractor.extract(content, mediaType, TextExtractor.Limits.DEFAULT);
          return new DocumentText(text.blocks(), text.features(), List.of(), text.body());
        });
  }

  /** Returns all the text that is stored in the file, whether or not a reader sees it. */
  public InspectedText storedText(FileContent file, String mediaType)
      throws IOException, UnreadableFileException {
    if (file.length() > TextExtractor.MAX_FILE_BYTES) {
      throw new UnreadableFileException(Reason.TOO_LARGE);
    }
    return run(file, content -> TextInspector.inspect(mediaType, content));
  }

  public TableFile tables(byte[] file) throws UnreadableTableException {
    try {
      return this.<TableFile, UnreadableTableException>run(FileContent.of(file), FileTables::read);
    } catch (UnreadableFileException e) {
      throw TableReader.refusal(e);
    } catch (IOException e) {
      throw new UnreadableTableException(BUSY, TRY_AGAIN);
    }
  }

  /** Returns a picture as a logo, or empty if it is not usable as one. */
  public Optional<Logo> logo(byte[] file) throws IOException {
    try {
      byte[] png =
          run(FileContent.of(file), content -> Logo.fromUpload(content).orElseThrow().png());
      return Optional.of(Logo.ofStored(png));
    } catch (UnreadableFileException e) {
      return Optional.empty();
    }
  }

  private <R, E extends Exception> R run(FileContent file, FileTask<R, E> task)
      throws E, IOException, UnreadableFileException {
    return WORKERS.run(partnership, file, TIME_LIMIT, task);
  }
}
