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
import org.candour.document.read.text.DocumentFormat;
import org.candour.document.read.text.DocumentText;
import org.candour.document.read.text.FileTables;
import org.candour.document.read.text.HiddenContent;
import org.candour.document.read.text.HiddenContentFinder;
import org.candour.document.read.text.HiddenKind;
import org.candour.document.read.text.Inspection;
import org.candour.document.read.text.PdfText;
import org.candour.document.read.text.SavedEmail;
import org.candour.document.read.text.TextExtractor;
import org.candour.document.worker.FileContent;
import org.candour.document.worker.FileTask;
import org.candour.document.worker.UnreadableFileException;
import org.candour.document.worker.UnreadableFileException.Reason;
import org.candour.document.worker.WorkerPool;
import org.candour.document.write.convert.Conversions;
import org.candour.document.write.convert.FinalDocx;
import org.candour.document.write.convert.OfficeConverter;
import org.candour.document.write.pdf.Logo;
import org.candour.document.write.pdf.PdfLockDetector;
import org.candour.document.write.pdf.PublicCopy;

/**
 * Reads uploaded files in a worker. An {@link IOException} means that the file is not at fault, and
 * that it is worth trying again. Reading can take a minute, so do it outside a transaction.
 *
 * @param partnership whose turn with the workers is used
 * @param converter converts a .doc file, whose visible text and tables cannot be read without it
 */
public record UploadReader(String partnership, Optional<OfficeConverter> converter) {
  /** What to tell a user after an {@link IOException}. */
  public static final String BUSY = "The service is busy reading other files.";

  public static final String TRY_AGAIN = "Try again in a minute.";

  /** For a file that belongs to no partnership yet. */
  public static final UploadReader UNOWNED = new UploadReader("", Optional.empty());

  private static final WorkerPool WORKERS = new WorkerPool();
  private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

  /** For work that is of no use unless it reaches the end of the file. */
  private static final Duration WHOLE_FILE_LIMIT = Duration.ofSeconds(90);

  private static final RecentConversions CONVERSIONS = new RecentConversions(WORKERS);

  /** Like the workers, LibreOffice belongs to the node, and every partnership shares it. */
  private static volatile Optional<OfficeConverter> nodeConverter = Optional.empty();

  /** Creates a reader that uses this node's LibreOffice. */
  public UploadReader(String partnership) {
    this(partnership, nodeConverter);
  }

  /** Sets this node's LibreOffice. The service calls this once, when it starts. */
  public static void convertWith(Optional<OfficeConverter> converter) {
    nodeConverter = converter;
  }

  /** Says why a .doc file was not converted, and what to do. Empty for any other failure. */
  public static Optional<String> conversionAdvice(UnreadableFileException failure) {
    return switch (failure.reason()) {
      case NEEDS_CONVERTER, CONVERSION_FAILED, CONVERSION_TIMED_OUT -> {
        UnreadableTableException words = TableReader.refusal(failure);
        yield Optional.of(words.problem() + " " + words.remedy());
      }
      default -> Optional.empty();
    };
  }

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
    return runOrConvert(
        file,
        content -> {
          DocumentText text =
              TextExtractor.extract(content, mediaType, TextExtractor.Limits.DEFAULT);
          return new DocumentText(text.blocks(), text.features(), List.of(), text.body());
        },
        docx -> TextExtractor.extractConverted(docx, TextExtractor.Limits.DEFAULT));
  }

  /** Returns the visible text of each page of a PDF, in the order in which it is drawn. */
  public List<String> pagesAsDrawn(FileContent pdf) throws IOException, UnreadableFileException {
    if (pdf.length() > TextExtractor.MAX_FILE_BYTES) {
      throw new UnreadableFileException(Reason.TOO_LARGE);
    }
    return WORKERS.run(partnership, pdf, WHOLE_FILE_LIMIT, PdfText::ofPagesAsDrawn);
  }

  /** Returns a saved email with its attachments. Any other file is refused as unsupported. */
  public SavedEmail email(FileContent file, String mediaType)
      throws IOException, UnreadableFileException {
    if (file.length() > TextExtractor.MAX_FILE_BYTES) {
      throw new UnreadableFileException(Reason.TOO_LARGE);
    }
    return run(file, content -> SavedEmail.read(content, mediaType));
  }

  /**
   * Returns all the text that is stored in the file, whether or not a reader sees it. It never uses
   * LibreOffice, which would drop some of that text.
   */
  public InspectedText storedText(FileContent file, String mediaType)
      throws IOException, UnreadableFileException {
    if (file.length() > TextExtractor.MAX_FILE_BYTES) {
      throw new UnreadableFileException(Reason.TOO_LARGE);
    }
    return run(file, content -> TextInspector.inspect(mediaType, content));
  }

  /**
   * Returns what the file holds and does not show. This one inspection serves uploads, drafts and
   * publication, and asks the readers that print a pack.
   */
  public HiddenContent hiddenContent(FileContent file, String mediaType)
      throws IOException, UnreadableFileException {
    if (file.length() > TextExtractor.MAX_FILE_BYTES) {
      throw new UnreadableFileException(Reason.TOO_LARGE);
    }
    HiddenContent found = inspect(file, mediaType);
    if (converter.isEmpty() || !found.kinds().contains(HiddenKind.OLD_FORMAT)) {
      return found;
    }
    try {
      return run(file, content -> DocumentFormat.of(content, mediaType)) == DocumentFormat.DOC
          ? found.plus(inspect(CONVERSIONS.docx(partnership, converter, file), ""))
          : found;
    } catch (UnreadableFileException e) {
      return e.reason() == Reason.UNSUPPORTED ? found : found.plus(HiddenContent.unread());
    }
  }

  /** The real pages settle a guess about shapes. Without them, the guess stands. */
  private HiddenContent inspect(FileContent file, String mediaType)
      throws IOException, UnreadableFileException {
    Inspection found =
        WORKERS.run(
            partnership,
            file,
            WHOLE_FILE_LIMIT,
            content -> HiddenContentFinder.inspect(content, mediaType));
    if (converter.isEmpty() || !found.hasGuess()) {
      return found.cautious();
    }
    try {
      Optional<byte[]> pages =
          layOut(file, mediaType, found.certain().kinds().contains(HiddenKind.TRACKED_CHANGES));
      return pages.isEmpty()
          ? found.cautious()
          : WORKERS.run(partnership, file.derived(pages.get()), WHOLE_FILE_LIMIT, found::settledBy);
    } catch (UnreadableFileException e) {
      return found.cautious();
    }
  }

  /** Deleted text would move the rest from under a shape, so tracked changes are accepted first. */
  private Optional<byte[]> layOut(FileContent file, String mediaType, boolean tracked)
      throws IOException, UnreadableFileException {
    DocumentFormat format = run(file, content -> DocumentFormat.of(content, mediaType));
    if (tracked && format != DocumentFormat.DOCX) {
      return Optional.empty();
    }
    FileContent accepted = tracked ? file.derived(run(file, FinalDocx::of)) : file;
    return WORKERS.inTurn(
        partnership,
        () -> {
          try (Conversions conversions = new Conversions(converter, WORKERS)) {
            return conversions.layOut(accepted.bytes(), format);
          }
        });
  }

  /** Returns the {@link PublicCopy} of a file. */
  public byte[] publicCopy(FileContent file, String mediaType, String title)
      throws IOException, UnreadableFileException {
    return WORKERS.run(
        partnership, file, WHOLE_FILE_LIMIT, content -> PublicCopy.of(content, mediaType, title));
  }

  public TableFile tables(byte[] file) throws UnreadableTableException {
    try {
      return this.<TableFile, UnreadableTableException>runOrConvert(
          FileContent.of(file), FileTables::read, FileTables::readConverted);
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

  /** Runs the first task or, if the file proves to be a .doc file, the second on its conversion. */
  private <R, E extends Exception> R runOrConvert(
      FileContent file, FileTask<R, E> task, FileTask<R, E> onConverted)
      throws E, IOException, UnreadableFileException {
    try {
      return run(file, task);
    } catch (UnreadableFileException e) {
      if (e.reason() != Reason.NEEDS_CONVERTER) {
        throw e;
      }
      return run(CONVERSIONS.docx(partnership, converter, file), onConverted);
    }
  }

  private <R, E extends Exception> R run(FileContent file, FileTask<R, E> task)
      throws E, IOException, UnreadableFileException {
    return WORKERS.run(partnership, file, TIME_LIMIT, task);
  }
}
