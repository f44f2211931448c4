<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.candour</groupId>
    <artifactId>candour</artifactId>
    <version>2.0.0</version>
  </parent>

  <artifactId>web</artifactId>
  <name>Candour: web UI</name>

  <properties>
    <webjars>${project.build.directory}/design-system/META-INF/resources/webjars</webjars>
    <sheets>${project.build.outputDirectory}/static/ds</sheets>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.candour</groupId>
      <artifactId>tenant-config</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.microprofile</groupId>
      <artifactId>microprofile</artifactId>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>org.apache.velocity</groupId>
      <artifactId>velocity-engine-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
    </dependency>
    <dependency>
      <groupId>org.glassfish.jersey.core</groupId>
      <artifactId>jersey-common</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- only the compiled CSS and JavaScript of the two WebJars; no Node, no Sass -->
            <id>design-system</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/design-system</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>govuk-frontend</artifactId>
                  <version>${govuk-frontend.version}</version>
                  <includes>**/dist/govuk/govuk-frontend.min.css,**/dist/govuk/govuk-frontend.min.js</includes>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- the font, crest and crown are licensed for GOV.UK only: remove them, or fail the build -->
            <id>not-gov-uk</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${sheets}" flatten="true" overwrite="true">
                  <fileset dir="${webjars}/govuk-frontend/${govuk-frontend.version}/dist/govuk" includes="*.min.*"/>
                </copy>
                <replaceregexp match="@font-face\{[^}]*\}" replace="" flags="g">
                  <fileset dir="${sheets}" includes="*.css"/>
                </replaceregexp>
                <replaceregexp match="&quot;?GDS Transport&quot;?,arial,sans-serif" replace="Arial,Helvetica,sans-serif" flags="g">
                  <fileset dir="${sheets}" includes="*.css"/>
                </replaceregexp>
                <replaceregexp match="url\(&quot;?/assets/images/govuk-crest\.svg&quot;?\)" replace="none" flags="g">
                  <fileset dir="${sheets}" includes="*.css"/>
                </replaceregexp>
                <replaceregexp match="[^{}]*(crest|crown)[^{}]*\{[^{}]*\}" replace="" flags="g">
                  <fileset dir="${sheets}" includes="*.css"/>
                </replaceregexp>
                <replaceregexp match="/assets/images/" replace="images/" flags="g">
                  <fileset dir="${sheets}" includes="*.css"/>
                </replaceregexp>
                <replaceregexp match="/[*/][#@] sourceMappingURL=[^*\n]*(\*/)?" replace="" flags="g">
                  <fileset dir="${sheets}" includes="*.css,*.js"/>
                </replaceregexp>
                <fail message="the typeface, crest, crown or address of gov.uk is left in the sheets">
                  <condition>
                    <resourcecount when="greater" count="0">
                      <fileset dir="${sheets}" includes="*.css,*.js">
                        <containsregexp expression="GDS Transport|@font-face|crest|crown|/assets/" casesensitive="no"/>
                      </fileset>
                    </resourcecount>
                  </condition>
                </fail>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
