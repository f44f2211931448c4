package org.candour.document.text;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackageRelationship;
import org.apache.poi.openxml4j.opc.TargetMode;
import org.apache.poi.openxml4j.util.ZipFileZipEntrySource;
import org.candour.document.text.UnreadableFileException.Reason;

/**
 * An Office or OpenDocument file, opened in memory within the limits on zip bombs. POI applies its
 * own limits only to a file on disk, or to a stream that it inflates completely.
 */
public final class OfficeZip implements AutoCloseable {
  private static final int MAX_ENTRIES = 5_000;
  private static final long MAX_INFLATED_BYTES = 300L << 20;

  /** POI reads the lists of content types and relationships as trees. */
  private static final long MAX_INDEX_BYTES = 4L << 20;

  private final ZipFile zip;

  private OfficeZip(ZipFile zip) {
    this.zip = zip;
  }

  public static OfficeZip open(byte[] file) throws IOException, UnreadableFileException {
    OfficeZip opened =
        new OfficeZip(
            ZipFile.builder().setSeekableByteChannel(new SeekableInMemoryByteChannel(file)).get());
    List<ZipArchiveEntry> entries = opened.entries();
    if (entries.size() > MAX_ENTRIES
        || entries.stream().anyMatch(entry -> entry.getSize() > limit(entry.getName()))
        || entries.stream().mapToLong(ZipArchiveEntry::getSize).sum() > MAX_INFLATED_BYTES) {
      opened.close();
      throw new UnreadableFileException(Reason.TOO_LARGE);
    }
    return opened;
  }

  private static long limit(String name) {
    return name.endsWith(".rels") || name.startsWith("[") ? MAX_INDEX_BYTES : MAX_INFLATED_BYTES;
  }

  private List<ZipArchiveEntry> entries() {
    return Collections.list(zip.getEntries());
  }

  public List<String> names() {
    return entries().stream().map(ZipArchiveEntry::getName).toList();
  }

  boolean has(String name) {
    return zip.getEntry(name) != null;
  }

  /** Returns the inflated size of all the XML parts. */
  long xmlBytes() {
    return entries().stream()
        .filter(entry -> entry.getName().endsWith(".xml"))
        .mapToLong(ZipArchiveEntry::getSize)
        .sum();
  }

  public InputStream read(String name) throws IOException {
    return read(zip.getEntry(name));
  }

  /** Stops at the declared size, which is what the limits were checked against. */
  private InputStream read(ZipArchiveEntry entry) throws IOException {
    return BoundedInputStream.builder()
        .setInputStream(zip.getInputStream(entry))
        .setMaxCount(Math.max(0, entry.getSize()))
        .get();
  }

  /** Returns the file as a read-only POI package, which is closed with this object. */
  OPCPackage asPackage() throws IOException {
    try {
      return OPCPackage.open(
          new ZipFileZipEntrySource(zip) {
            @Override
            public InputStream getInputStream(ZipArchiveEntry entry) throws IOException {
              return read(entry);
            }
          });
    } catch (InvalidFormatException e) {
      throw new IOException(e);
    }
  }

  PackagePart mainPart() throws IOException {
    OPCPackage office = asPackage();
    for (PackageRelationship link : office.getRelationships()) {
      PackagePart part = isOfKind(link, "officeDocument") ? office.getPart(link) : null;
      if (part != null) {
        return part;
      }
    }
    throw new IOException("no main part");
  }

  /** Returns the parts of one kind, such as "styles", that a part refers to. */
  static List<PackagePart> related(PackagePart part, String kind) throws IOException {
    List<PackagePart> found = new ArrayList<>();
    try {
      for (PackageRelationship link : part.getRelationships()) {
        if (isOfKind(link, kind)) {
          found.add(part.getRelatedPart(link));
        }
      }
    } catch (InvalidFormatException e) {
      throw new IOException(e);
    }
    return found;
  }

  /** Compares only the last segment, because strict and transitional files differ before it. */
  private static boolean isOfKind(PackageRelationship link, String kind) {
    return link.getTargetMode() != TargetMode.EXTERNAL
        && link.getRelationshipType().endsWith("/" + kind);
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
