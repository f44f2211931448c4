package org.candour.document.write.pdf;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.document.read.text.SampleFiles.SECRET;
import static org.candour.document.write.pdf.PrintedFile.attached;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.candour.document.read.text.SampleFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttachedPictureTest {
  /** A white picture with one black quarter. */
  private static BufferedImage quarter(int width, int height, int right, int down, int type) {
    BufferedImage image = new BufferedImage(width, height, type);
    Graphics2D canvas = image.createGraphics();
    canvas.setColor(Color.WHITE);
    canvas.fillRect(0, 0, width, height);
    canvas.setColor(Color.BLACK);
    canvas.fillRect(right * width / 2, down * height / 2, width / 2, height / 2);
    canvas.dispose();
    return image;
  }

  private static BufferedImage stored() {
    return quarter(240, 120, 0, 0, BufferedImage.TYPE_INT_RGB);
  }

  private static byte[] encoded(String format) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ImageIO.write(stored(), format, out);
    return out.toByteArray();
  }

  private static byte[] photo(int orientation) throws IOException {
    byte[] jpeg = encoded("jpeg");
    ByteBuffer file = ByteBuffer.allocate(jpeg.length + 36).put(jpeg, 0, 20);
    file.putShort((short) 0xffe1).putShort((short) 34).put("Exif\0\0MM\0*".getBytes(ISO_8859_1));
    file.putInt(8).putShort((short) 1).putInt(0x01120003).putInt(1).putInt(orientation << 16);
    return file.putInt(0).put(jpeg, 20, jpeg.length - 20).array();
  }

  private static void assertShows(PrintedFile pack, int page, BufferedImage expected)
      throws IOException {
    BufferedImage printed = pack.attachedArea(page, expected.getWidth(), expected.getHeight());
    assertThat(PrintedFile.difference(expected, printed)).isLessThan(30);
  }

  @ParameterizedTest
  @CsvSource({"1,0,0", "2,1,0", "3,1,1", "4,0,1", "5,0,0", "6,1,0", "7,1,1", "8,0,1"})
  void a_photo_stands_as_it_does_in_a_viewer(int orientation, int right, int down)
      throws IOException {
    int width = orientation < 5 ? 240 : 120;

    assertShows(
        PrintedFile.of(attached(photo(orientation))),
        3,
        quarter(width, 360 - width, right, down, BufferedImage.TYPE_INT_RGB));
  }

  @Test
  void every_accepted_format_is_printed_without_what_follows_the_picture() throws IOException {
    List<Booklet.Part> files = new ArrayList<>();
    for (String format : List.of("jpeg", "png", "gif", "tiff")) {
      files.add(attached((new String(encoded(format), ISO_8859_1) + SECRET).getBytes(ISO_8859_1)));
    }
    PrintedFile pack = PrintedFile.of(files.toArray(Booklet.Part[]::new));
    for (Booklet.Place place : pack.places) {
      assertShows(pack, place.first(), stored());
    }
    assertThat(pack.streams()).doesNotContain(SECRET);
  }

  @Test
  void a_film_behind_a_photo_inside_a_pdf_stays_behind_too() throws IOException {
    String photo = new String(encoded("jpeg"), ISO_8859_1) + "ftypmp42" + SECRET;
    String entries =
        "/Subtype /Image /Width 240 /Height 120 /BitsPerComponent 8 /ColorSpace /DeviceRGB /Filter /DCTDecode";
    byte[] file =
        SampleFiles.pdf(
            "240 0 0 120 50 500 cm /I Do",
            "",
            "/XObject << /I 6 0 R >>",
            "",
            SampleFiles.stream(entries, photo));

    PrintedFile pack = PrintedFile.of(attached(file));

    assertShows(pack, 3, PrintedFile.render(file, 1, 1));
    assertThat(pack.streams()).doesNotContain(SECRET);
  }

  @Test
  void every_page_of_a_scan_is_printed() throws IOException {
    BufferedImage second = quarter(120, 240, 1, 1, BufferedImage.TYPE_BYTE_BINARY);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    ImageWriter writer = ImageIO.getImageWritersByFormatName("tiff").next();
    try (ImageOutputStream out = new MemoryCacheImageOutputStream(file)) {
      writer.setOutput(out);
      writer.prepareWriteSequence(null);
      writer.writeToSequence(new IIOImage(stored(), null, null), null);
      writer.writeToSequence(new IIOImage(second, null, null), null);
      writer.endWriteSequence();
    }

    PrintedFile pack = PrintedFile.of(attached(file.toByteArray()));

    assertThat(pack.place().pages()).isEqualTo(2);
    assertShows(pack, 4, quarter(120, 240, 1, 1, BufferedImage.TYPE_INT_RGB));
  }
}
