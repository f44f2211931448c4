package org.candour.document.read.office;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.util.ZipEntrySource;
import org.apache.poi.util.ReplacingInputStream;
import org.apache.poi.util.XMLHelper;
import org.jspecify.annotations.Nullable;
import org.xml.sax.ContentHandler;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.XMLReader;
import org.xml.sax.helpers.DefaultHandler;

/**
 * The parts of a ZIP-based office file. A part is inflated only as it is read, and is never written
 * to disk.
 */
public final class ZipContainer implements ZipEntrySource {

  /** POI reads only the transitional namespaces, which Strict Open XML files do not use. */
  private static final Map<String, String> STRICT_NAMESPACES =
      Map.of(
          "officeDocument/relationships", "officeDocument/2006/relationships",
          "spreadsheetml/main", "spreadsheetml/2006/main",
          "wordprocessingml/main", "wordprocessingml/2006/main",
          "drawingml/main", "drawingml/2006/main");

  private static final String STRICT = "http://purl.oclc.org/ooxml/";

  private final ZipFile zip;
  private boolean strict;
  private boolean closed;

  private ZipContainer(SeekableByteChannel content) throws IOException {
    zip = ZipFile.builder().setSeekableByteChannel(content).setIgnoreLocalFileHeader(true).get();
  }

  public static ZipContainer of(byte[] content) throws IOException {
    return new ZipContainer(new SeekableInMemoryByteChannel(content));
  }

  /** Opens the container as an Office Open XML package. Closing the container releases it. */
  public OPCPackage openPackage() throws IOException, InvalidFormatException {
    strict = mainRelationship().filter(main -> main.type().startsWith(STRICT)).isPresent();
    return OPCPackage.open(this);
  }

  /** Streams an XML part to the handler. Does nothing if there is no such part. */
  public void parse(String name, ContentHandler handler) throws IOException {
    try (InputStream part = stream(name)) {
      if (getEntry(name) != null) {
        XMLReader reader = XMLHelper.newXMLReader();
        reader.setContentHandler(handler);
        reader.setErrorHandler(new DefaultHandler()); // the default prints to standard error
        reader.parse(new InputSource(part));
      }
    } catch (SAXException | ParserConfigurationException malformed) {
      throw new IOException("A part is not well-formed XML", malformed);
    }
  }

  /** Opens a part for streaming. A missing part is empty. */
  public InputStream stream(String name) throws IOException {
    ZipArchiveEntry entry = getEntry(name);
    return entry == null ? InputStream.nullInputStream() : getInputStream(entry);
  }

  /** Returns the name of the main part of an Office Open XML package. */
  public Optional<String> mainPart() throws IOException {
    return mainRelationship().map(main -> main.target().replaceFirst("^\\.?/", ""));
  }

  private record Relationship(String type, String target) {}

  private Optional<Relationship> mainRelationship() throws IOException {
    return ElementFinder.find(
            this,
            "_rels/.rels",
            (name, attributes) -> attributes.getOrDefault("Type", "").endsWith("/officeDocument"))
        .map(
            found ->
                new Relationship(found.getOrDefault("Type", ""), found.getOrDefault("Target", "")));
  }

  List<String> names() {
    return Collections.list(zip.getEntries()).stream().map(ZipArchiveEntry::getName).toList();
  }

  @Override
  public Enumeration<? extends ZipArchiveEntry> getEntries() {
    return zip.getEntries();
  }

  /** Finds a part. Part names are not case-sensitive. */
  @Override
  public @Nullable ZipArchiveEntry getEntry(String name) {
    String path = name.startsWith("/") ? name.substring(1) : name;
    ZipArchiveEntry exact = zip.getEntry(path);
    return exact != null
        ? exact
        : Collections.list(zip.getEntries()).stream()
            .filter(entry -> entry.getName().equalsIgnoreCase(path))
            .findFirst()
            .orElse(null);
  }

  @Override
  public InputStream getInputStream(ZipArchiveEntry entry) throws IOException {
    InputStream part = zip.getInputStream(entry);
    if (strict) {
      part = new BufferedInputStream(part);
      for (Map.Entry<String, String> namespace : STRICT_NAMESPACES.entrySet()) {
        part =
            new ReplacingInputStream(
                part,
                STRICT + namespace.getKey(),
                "http://schemas.openxmlformats.org/" + namespace.getValue());
      }
    }
    return part;
  }

  @Override
  public void close() throws IOException {
    closed = true;
    zip.close();
  }

  @Override
  public boolean isClosed() {
    return closed;
  }
}
