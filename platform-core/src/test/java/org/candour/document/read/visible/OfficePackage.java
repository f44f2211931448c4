package org.candour.document.read.visible;

import java.util.ArrayList;
import java.util.List;
import org.candour.document.read.text.SampleFiles;

/** Zips XML parts into a Word or Excel file. */
final class OfficePackage {

  static final String RELATIONSHIPS =
      "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

  private final String folder;
  private final List<String> entries = new ArrayList<>();
  private final StringBuilder types = new StringBuilder();
  private final StringBuilder links = new StringBuilder();

  OfficePackage(String folder) {
    this.folder = folder;
  }

  /** Adds a part. The main part refers to it by its name. */
  OfficePackage part(String name, String type, String xml) {
    links.append(link(name, type.substring(type.indexOf('.') + 1), name));
    add(name, type, xml);
    return this;
  }

  byte[] withMainPart(String name, String type, String xml) {
    add(name, type, xml);
    String list =
        "<Relationships xmlns='http://schemas.openxmlformats.org/package/2006/relationships'>";
    entries.addAll(
        0,
        List.of(
            "[Content_Types].xml",
            "<Types xmlns='http://schemas.openxmlformats.org/package/2006/content-types'><Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/>"
                + types
                + "</Types>",
            "_rels/.rels",
            list + link(name, "officeDocument", folder + "/" + name) + "</Relationships>",
            folder + "/_rels/" + name + ".xml.rels",
            list + links + "</Relationships>"));
    return SampleFiles.zip(entries.toArray(String[]::new));
  }

  private void add(String name, String type, String xml) {
    entries.addAll(List.of(folder + "/" + name + ".xml", xml));
    types.append(
        "<Override PartName='/%s/%s.xml' ContentType='application/vnd.openxmlformats-officedocument.%s+xml'/>"
            .formatted(folder, name, type));
  }

  private static String link(String id, String kind, String target) {
    return "<Relationship Id='%s' Type='%s/%s' Target='%s.xml'/>"
        .formatted(id, RELATIONSHIPS, kind, target);
  }
}
