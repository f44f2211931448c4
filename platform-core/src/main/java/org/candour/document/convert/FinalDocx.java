package org.candour.document.convert;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.xml.namespace.QName;
import javax.xml.stream.XMLEventFactory;
import javax.xml.stream.XMLEventReader;
import javax.xml.stream.XMLEventWriter;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.events.Attribute;
import javax.xml.stream.events.XMLEvent;
import org.apache.commons.io.output.CloseShieldOutputStream;
import org.apache.poi.util.XMLHelper;
import org.candour.document.office.ZipContainer;

/**
 * Rewrites a Word document so that LibreOffice prints what Word shows by default. LibreOffice would
 * print deleted text struck through, and would turn text under a black highlight white.
 */
final class FinalDocx {
  private static final Set<String> REMOVED =
      Set.of(
          "del",
          "moveFrom",
          "moveFromRangeStart",
          "moveFromRangeEnd",
          "moveToRangeStart",
          "moveToRangeEnd",
          "rPrChange",
          "pPrChange",
          "sectPrChange",
          "tblPrChange",
          "trPrChange",
          "tcPrChange");

  private static final Set<String> UNWRAPPED = Set.of("ins", "moveTo");

  private final XMLEventFactory events = XMLHelper.newXMLEventFactory();
  private boolean blackHighlight;
  private boolean whiteText;

  private FinalDocx() {}

  static byte[] of(byte[] docx) throws IOException {
    ByteArrayOutputStream rewritten = new ByteArrayOutputStream();
    try (ZipContainer zip = ZipContainer.of(docx);
        ZipOutputStream out = new ZipOutputStream(rewritten)) {
      out.setLevel(Deflater.BEST_SPEED);
      String main = zip.mainPart().orElseThrow(IOException::new);
      String folder = main.substring(0, main.lastIndexOf('/') + 1);
      for (ZipEntry entry : Collections.list(zip.getEntries())) {
        String name = entry.getName();
        out.putNextEntry(new ZipEntry(name));
        try (InputStream part = zip.stream(name)) {
          if (name.startsWith(folder) && name.endsWith(".xml")) {
            new FinalDocx().copy(part, CloseShieldOutputStream.wrap(out));
          } else {
            part.transferTo(out);
          }
        }
      }
    } catch (XMLStreamException e) {
      throw new IOException(e);
    }
    return rewritten.toByteArray();
  }

  private void copy(InputStream in, OutputStream out) throws XMLStreamException {
    XMLEventReader reader = XMLHelper.newXMLInputFactory().createXMLEventReader(in);
    XMLEventWriter writer =
        XMLOutputFactory.newDefaultFactory()
            .createXMLEventWriter(new BufferedOutputStream(out), "UTF-8");
    int removedDepth = 0;
    while (reader.hasNext()) {
      XMLEvent event = reader.nextEvent();
      String element = wordElement(event);
      if (removedDepth > 0 || REMOVED.contains(element)) {
        if (event.isStartElement()) {
          removedDepth++;
        } else if (event.isEndElement()) {
          removedDepth--;
        }
      } else if (event.isStartDocument()) {
        writer.add(events.createStartDocument("UTF-8"));
      } else if (!UNWRAPPED.contains(element)) {
        keepBlackedOut(element, event, writer);
        writer.add(event);
      }
    }
    writer.flush();
    writer.close();
  }

  private static String wordElement(XMLEvent event) {
    if (!event.isStartElement() && !event.isEndElement()) {
      return "";
    }
    QName name =
        event.isStartElement() ? event.asStartElement().getName() : event.asEndElement().getName();
    return name.getNamespaceURI().contains("wordprocessingml") ? name.getLocalPart() : "";
  }

  private void keepBlackedOut(String element, XMLEvent event, XMLEventWriter writer)
      throws XMLStreamException {
    if (event.isStartElement()) {
      blackHighlight |= element.equals("highlight") && value(event).equals("black");
      whiteText |= element.equals("color") && value(event).equalsIgnoreCase("FFFFFF");
    } else if (element.equals("rPr")) {
      if (blackHighlight && !whiteText) {
        QName name = event.asEndElement().getName();
        writer.add(events.createStartElement(name.getPrefix(), name.getNamespaceURI(), "color"));
        writer.add(
            events.createAttribute(name.getPrefix(), name.getNamespaceURI(), "val", "000000"));
        writer.add(events.createEndElement(name.getPrefix(), name.getNamespaceURI(), "color"));
      }
      blackHighlight = false;
      whiteText = false;
    }
  }

  private static String value(XMLEvent start) {
    String namespace = start.asStartElement().getName().getNamespaceURI();
    Attribute value = start.asStartElement().getAttributeByName(new QName(namespace, "val"));
    return value == null ? "" : value.getValue();
  }
}
