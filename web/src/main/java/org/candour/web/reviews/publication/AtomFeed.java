package org.candour.web.reviews.publication;

import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.reviews.publication.PublicPageService;
import org.candour.domain.time.LondonTime;
import org.candour.http.PublicUrl;

/** Writes a partnership's releases as an Atom feed (RFC 4287). */
record AtomFeed(PublicPageService.Site site, PublicUrl service, boolean demo) {
  static final String TYPE = "application/atom+xml;charset=UTF-8";

  private static final int MAX_ENTRIES = 50;

  String toXml() {
    List<ReleaseRow> releases =
        site.releases().stream()
            .sorted(Comparator.comparing(ReleaseRow::updated).reversed())
            .limit(MAX_ENTRIES)
            .toList();
    String base = PublicationUrls.site(site.partnership());
    StringWriter out = new StringWriter();
    try {
      XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out);
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeStartElement("feed");
      xml.writeDefaultNamespace("http://www.w3.org/2005/Atom");
      text(xml, "id", id(base));
      text(xml, "title", "Publications: " + site.name());
      if (demo) {
        text(
            xml,
            "subtitle",
            "This is a demonstration. All people, cases and reports are fictional.");
      }
      text(
          xml,
          "updated",
          (releases.isEmpty() ? site.since() : releases.get(0).updated()).toString());
      xml.writeStartElement("author");
      text(xml, "name", site.name());
      xml.writeEndElement();
      link(xml, "self", base + "/feed");
      link(xml, "alternate", base);
      for (ReleaseRow release : releases) {
        entry(xml, release);
      }
      xml.writeEndDocument();
      xml.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("Cannot write the feed", e);
    }
    return out.toString();
  }

  private void entry(XMLStreamWriter xml, ReleaseRow release) throws XMLStreamException {
    String path = PublicationUrls.publicRelease(site.partnership(), release.id());
    xml.writeStartElement("entry");
    text(xml, "id", id(path));
    text(xml, "title", release.title());
    text(xml, "published", LondonTime.startOf(release.date()).toString());
    text(xml, "updated", release.updated().toString());
    link(xml, "alternate", path);
    xml.writeEmptyElement("category");
    xml.writeAttribute("term", release.kind().label());
    text(
        xml,
        "summary",
        (demo ? "Fictional, for a demonstration. " : "")
            + PublicListPage.excerpt(release.summary()));
    xml.writeEndElement();
  }

  /** An id that stays the same if the service moves to another host. */
  private static String id(String path) {
    return "urn:uuid:" + UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8));
  }

  private void link(XMLStreamWriter xml, String relation, String path) throws XMLStreamException {
    xml.writeEmptyElement("link");
    xml.writeAttribute("rel", relation);
    xml.writeAttribute("href", service.resolve(path).map(URI::toString).orElse(path));
  }

  private static void text(XMLStreamWriter xml, String element, String text)
      throws XMLStreamException {
    xml.writeStartElement(element);
    xml.writeCharacters(text.replaceAll("[\\p{Cc}\\uFFFE\\uFFFF]", " "));
    xml.writeEndElement();
  }
}
