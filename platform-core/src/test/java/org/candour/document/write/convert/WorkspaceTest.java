package org.candour.document.write.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.document.read.text.SampleFiles.SECRET;

import com.sun.net.httpserver.HttpServer;
import java.awt.image.BufferedImage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.document.read.text.SampleFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("installed")
class WorkspaceTest {
  @TempDir Path folder;

  private static String section(String name, String address) {
    return ("<text:section text:name='%s'><text:section-source xlink:href='%s' text:filter-name='Text'/>"
            + "<text:p>Saved text</text:p></text:section>")
        .formatted(name, address);
  }

  private static String picture(String address) {
    return "<text:p><draw:frame svg:width='15cm' svg:height='8cm' text:anchor-type='as-char'>"
        + ("<draw:image xlink:href='" + address + "'/></draw:frame></text:p>");
  }

  /** Runs without the network namespace, as on a server whose kernel does not allow one. */
  @Test
  @Tag("long")
  void links_in_a_document_load_nothing_from_the_network_or_the_disk() throws Exception {
    List<String> requests = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          exchange.sendResponseHeaders(404, -1);
          exchange.close();
        });
    server.start();
    String site = "http://127.0.0.1:" + server.getAddress().getPort();
    Path text = Files.writeString(folder.resolve("private.txt"), SECRET);
    Path black = folder.resolve("private.png");
    ImageIO.write(new BufferedImage(9, 9, BufferedImage.TYPE_INT_RGB), "png", black.toFile());
    byte[] odt =
        SampleFiles.odt(
            picture(black.toUri().toString())
                + picture(site + "/picture.png")
                + section("A", site + "/section.txt")
                + section("B", text.toUri().toString()));
    byte[] docx =
        SampleFiles.docx(
            "<w:p><w:r><w:pict><v:shape style='width:400pt;height:200pt'><v:imagedata r:id='image'/>"
                + "</v:shape></w:pict></w:r></w:p>",
            SampleFiles.relationship("image", site + "/word.png", "TargetMode='External'"));

    try (Workspace workspace = Workspace.create(LibreOffice.program());
        PDDocument pdf =
            Loader.loadPDF(
                workspace.convert(
                    odt, "odt", "writer8", "pdf", LibreOffice.TIME_LIMIT, List.of()))) {
      workspace.convert(docx, "docx", "MS Word 2007 XML", "pdf", LibreOffice.TIME_LIMIT, List.of());

      assertThat(requests).isEmpty();
      assertThat(new PDFTextStripper().getText(pdf)).contains("Saved text").doesNotContain(SECRET);
      assertThat(new PDFRenderer(pdf).renderImage(0).getRGB(300, 220) & 0xff).isGreaterThan(200);
    } finally {
      server.stop(0);
    }
  }

  /** A document whose macro creates a folder when it is opened. */
  private static byte[] withMacro(Path marker) {
    return """
        <?xml version="1.0" encoding="UTF-8"?>
        <office:document xmlns:office="%1$soffice:1.0" xmlns:script="%1$sscript:1.0" xmlns:text="%1$stext:1.0"
            xmlns:ooo="http://openoffice.org/2004/office" xmlns:dom="http://www.w3.org/2001/xml-events"
            xmlns:xlink="http://www.w3.org/1999/xlink" office:version="1.2"
            office:mimetype="application/vnd.oasis.opendocument.text">
          <office:scripts>
            <office:script script:language="ooo:Basic"><ooo:libraries>
              <ooo:library-embedded ooo:name="Standard"><ooo:module ooo:name="Module1"><ooo:source-code>
        Sub Main
          MkDir "%2$s"
          StarDesktop.terminate()
        End Sub
              </ooo:source-code></ooo:module></ooo:library-embedded>
            </ooo:libraries></office:script>
            <office:event-listeners>
              <script:event-listener script:language="ooo:script" script:event-name="dom:load" xlink:type="simple"
                  xlink:href="vnd.sun.star.script:Standard.Module1.Main?language=Basic&amp;location=document"/>
            </office:event-listeners>
          </office:scripts>
          <office:body><office:text><text:p>Saved text</text:p></office:text></office:body>
        </office:document>
        """
        .formatted("urn:oasis:names:tc:opendocument:xmlns:", marker)
        .getBytes(StandardCharsets.UTF_8);
  }

  @Test
  @Tag("long")
  void a_macro_does_not_run_although_it_does_when_opened_with_lax_settings() throws Exception {
    Path marker = folder.resolve("macro-ran");
    String filter = "OpenDocument Text Flat XML";
    String openLaxly =
        "sed -i -e /DisableMacrosExecution/d -e /DisableActiveContent/d -e /BlockUntrusted/d"
            + " -e '/MacroSecurityLevel/s/>3</>0</' \"$HOME\"/profile/user/registrymodifications.xcu"
            + " && \"$1\" \"$2\" --headless --norestore file.fodt; mkdir out; touch out/file.pdf";

    try (Workspace workspace = Workspace.create(LibreOffice.program())) {
      assertThat(
              workspace.convert(withMacro(marker), "fodt", filter, "pdf", LibreOffice.TIME_LIMIT))
          .isNotEmpty();
      assertThat(marker).doesNotExist();

      workspace.convert(
          withMacro(marker),
          "fodt",
          filter,
          "pdf",
          Duration.ofSeconds(60),
          List.of("sh", "-c", openLaxly, "sh"));
      assertThat(marker).exists();
    }
  }

  @Test
  void the_converter_has_its_own_empty_network_wherever_the_kernel_allows_one() throws Exception {
    Path program =
        Files.writeString(
            folder.resolve("soffice"),
            "#!/bin/sh\nmkdir out\nreadlink /proc/self/ns/net > out/file.pdf\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    boolean allowed =
        new ProcessBuilder("sh", "-c", "unshare --map-current-user --net true").start().waitFor()
            == 0;
    String ours = Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();

    try (Workspace workspace = Workspace.create(program)) {
      byte[] output =
          workspace.convert(new byte[0], "odt", "writer8", "pdf", LibreOffice.TIME_LIMIT);
      String its = new String(output, StandardCharsets.UTF_8).strip();

      assertThat(its).startsWith("net:");
      assertThat(!its.equals(ours)).as("isolated").isEqualTo(allowed);
    }
  }
}
