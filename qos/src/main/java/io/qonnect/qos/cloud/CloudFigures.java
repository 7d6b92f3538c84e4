package io.qonnect.qos.cloud;

/**
 * The figures of the estimates, derived from those of Cloud Carbon Footprint as of March 2024 (Thoughtworks, Inc.,
 * Apache-2.0, https://www.cloudcarbonfootprint.org/docs/methodology). Its watts come from SPECpower and Teads, and its
 * grid factors from the US EPA, the European Environment Agency, carbonfootprint.com and Google.
 *
 * <p>A row of a table of machines has four figures, then the families or single instance types that share them:
 *
 * <ol>
 *   <li>the watts of an idle vCPU; {@code -} = the method knows no processor, and takes the provider's average
 *   <li>the watts of a fully loaded vCPU. For a burstable type of AWS, both are scaled to the type's baseline
 *   <li>the watts per GiB. On AWS and Azure, only the memory counts that the measured servers did not have
 *   <li>the watts of a half loaded GPU; {@code -} = the family has no known GPU
 * </ol>
 *
 * <p>The number after a name is the family's GiB per vCPU.
 */
final class CloudFigures {
    static final String AWS_MACHINES = """
            0.05  0.17  0     -     t4g.nano
            0.06  0.4   0     -     t2.nano t3.nano
            0.08  0.26  0     -     t3a.nano
            0.09  0.34  0     -     t4g.micro
            0.13  0.79  0     -     t2.micro t3.micro
            0.16  0.51  0     -     t3a.micro
            0.19  0.68  0     -     t4g
            0.22  1.35  0     -     t2.2xlarge
            0.26  1.59  0     -     t2 t3
            0.28  1.01  0     -     t4g.large
            0.29  1.79  0     -     t2.xlarge
            0.33  1.02  0     -     t3a
            0.38  1.35  0     -     t4g.xlarge t4g.2xlarge
            0.38  2.38  0     -     t2.large t3.large
            0.47  1.69  0     -     c6g c6gd c6gn
            0.47  1.69  0     40    g5g
            0.47  1.69  0.13  -     c5a:2 c5ad:2
            0.47  1.69  0.13  86    g5:4
            0.47  1.69  0.19  -     m6g:4 m6gd:4
            0.47  1.69  0.19  128   g4ad:4
            0.47  1.69  0.29  -     r6g:8 r6gd:8
            0.47  1.69  0.34  -     x2gd:16
            0.49  1.53  0     -     t3a.large
            0.51  3.18  0     -     t3.xlarge t3.2xlarge
            0.64  3.97  0     -     m5zn
            0.64  3.97  0.1   -     z1d:8
            0.64  3.97  0.19  -     c5.12xlarge:2 c5.24xlarge:2 c5d.12xlarge:2 c5d.24xlarge:2 vt1:2
            0.64  3.97  0.29  -     m5dn:4 m5n:4
            0.64  3.97  0.29  40    g4dn:4
            0.64  3.97  0.34  -     r5b:8 r5dn:8 r5n:8 dl1:8
            0.64  3.97  0.36  226   p4d:12
            0.64  3.97  0.37  -     x2iezn:32
            0.65  4.12  0.21  -     c5:2 c5d:2 c5n:2.6
            0.65  4.12  0.35  -     r5:8 r5d:8 i3en:8
            0.65  4.26  0.31  -     m5:4 m5d:4
            0.65  4.26  0.35  170   p3dn:8
            0.66  2.04  0     -     t3a.xlarge t3a.2xlarge
            0.71  3.69  0     170   g3s
            0.71  3.69  0.29  -     h1:4
            0.71  3.69  0.34  -     r4:7.6
            0.71  3.69  0.34  170   p3:7.6 g3:7.6
            0.71  3.69  0.35  170   p2:15.2
            0.71  3.69  0.36  -     f1:15.2
            0.82  2.55  0.3   -     m5a:4 m5ad:4
            0.82  2.55  0.35  -     r5a:8 r5ad:8
            0.85  4.21  0.32  -     m4:4
            1     4.74  0.19  -     x1:15.2 x1e:30.5
            1     4.74  0.21  -     c4:1.9
            1     4.74  0.35  -     d2:7.6
            1.14  5.42  0.15  -     mac1:2.7
            3.04  8.25  0.33  128   g2:1.9
            -     -     0     -     a1 c1 cc2 c3 m1 m2 m3
            -     -     0.11  -     c6a:2
            -     -     0.12  -     hs1:7.3
            -     -     0.13  -     m6i:4
            -     -     0.15  -     m6a:4
            -     -     0.17  -     r6i:8 i4i:8
            -     -     0.18  -     x2idn:16
            -     -     0.19  -     x2iedn:32
            -     -     0.23  -     c6i:2 d3en:4 inf1:2 is4gen:6
            -     -     0.26  -     cr1:7.6 i2:7.6 r3:7.6
            -     -     0.27  -     d3:8 im4gn:4
            -     -     0.31  -     hpc6a:4
            -     -     0.33  -     i3:7.6
            """;

    static final String GCP_MACHINES = """
            0.45  2.02  0.39  -     t2d t2d-standard:4 c2d c2d-standard:4
            0.47  1.69  0.39  -     n2d n2d-standard:4 n2d-highmem:8 n2d-highcpu:1
            0.64  3.97  0.39  -     n2 n2-standard:4 n2-highmem:8 n2-highcpu:1 c2:4
            0.64  3.97  0.39  226   a2 a2-highgpu:7.1 a2-megagpu:14.2
            0.68  3.83  0.39  -     m2
            0.68  3.97  0.39  -     m1 m1-ultramem:24 m1-megamem:14.9
            0.71  3.59  0.39  -     e2 e2-standard:4 e2-highmem:8 e2-highcpu:1
            1     4.74  0.39  -     n1 n1-standard:3.75 n1-highmem:6.5 n1-highcpu:0.9 custom
            -     -     0.39  -     e2-micro:1 e2-small:2 e2-medium:4
            """;

    static final String AZURE_MACHINES = """
            0.45  2.02  0.08  -     hbrs_v3:3.7
            0.45  2.02  0.26  -     das_v5:4 dads_v5:4
            0.45  2.02  0.32  -     eas_v5:8 eads_v5:8
            0.45  2.02  0.33  226   ncads_a100_v4:9.2
            0.47  1.69  0.09  -     hbrs_v2:4
            0.47  1.69  0.26  -     da_v4:4 das_v4:4
            0.47  1.69  0.28  40    ncas_t4_v3:7
            0.47  1.69  0.32  -     ea_v4:8 eas_v4:8
            0.64  3.97  0.19  -     mdms_v2:27.3 mds_v2:16 mids_v2:10.7 midms_v2:21.3 mms_v2:27.3 ms_v2:16
            0.64  3.97  0.19  -     mis_v2:10.7 mims_v2:21.3
            0.64  3.97  0.24  -     dd_v4:4 dds_v4:4 d_v4:4
            0.64  3.97  0.32  -     ed_v4:8 eds_v4:8 e_v4:8 es_v4:8
            0.64  3.97  0.35  -     fxmds:21
            0.65  4.12  0.15  -     fs_v2:2
            0.65  4.26  0.08  -     m208ms_v2:27.4 m416ms_v2:27.4 m208s_v2:13.7 m416s_v2:13.7
            0.65  4.26  0.3   -     hcrs:8
            0.65  4.26  0.34  170   ndrs_v2:16.8
            0.67  3.97  0.32  -     e_v3:8 es_v3:8
            0.71  3.69  0.33  170   nvs_v3:9.3
            0.75  4.17  0     -     d_v2 ds1_v2 ds2_v2 ds3_v2 ds4_v2 f fs
            0.75  4.17  0.2   -     d11_v2:7 d12_v2:7 d13_v2:7 d14_v2:7 d15_v2:7 ds_v2:7
            0.75  4.17  0.29  -     ds_v4:4 d_v3:4 ds_v3:4
            0.82  2.55  0.24  -     hbrs:3.7
            0.82  2.55  0.34  -     ls_v2:8
            0.82  4.36  0.19  -     mms:27.4 mts:6 mls:8 ms:16
            1     4.74  0.34  -     h:7 hm:14 hr:7 hmr:14
            1     4.74  0.35  -     ls:8
            1     4.74  0.37  -     g:14
            1.14  5.42  0.15  -     dcs_v2:4 dc_v2:4
            -     -     0     -     a bls bs bms a_v2 am_v2 ds5_v2
            -     -     0.15  -     e2_v5:8 e4_v5:8 e8_v5:8 e16_v5:8 e20_v5:8 e32_v5:8 e48_v5:8 e64_v5:8 e96_v5:7
            -     -     0.15  -     ed_v5:8 eid_v5:6.5 eds_v5:8 eids_v5:6.5 ei_v5:6.5 es_v5:8 eis_v5:6.5
            -     -     0.17  -     di_v2:7 dsi_v2:7
            -     -     0.19  -     m:16 mm:28
            -     -     0.25  170   nc:9.3 ncr:9.3 nv:9.3
            -     -     0.31  -     dd_v5:4 dds_v5:4 d_v5:4 ds_v5:4
            -     -     0.32  -     ei_v3:6.8 eis_v3:6.8 gs:14
            -     -     0.32  142   nds:18.7 ndrs:18.7
            -     -     0.32  170   ncs_v3:18.7 ncrs_v3:18.7
            -     -     0.32  171   ncs_v2:18.7 ncrs_v2:18.7
            -     -     0.33  -     eids_v4:6.3 eis_v4:6.3 ebds_v5:8 ebs_v5:8
            -     -     0.35  -     e_v5:8
            -     -     0.35  128   nps:19.2
            -     -     0.36  226   ndasr_v4:9.4
            -     -     0.38  226   ndamsr_a100_v4:19.8
            """;

    /**
     * The yearly mean of each grid in gCO2eq/kWh, with its regions. The providers' figures for one grid differ in area and year, so that of AWS
     * counts for all, else that of Azure, else Google's.
     */
    static final String GRIDS = """
            7.6    norwayeast norwaywest
            8.8    eu-north-1 swedencentral
            11.5   europe-west6 switzerlandnorth switzerlandwest
            51.1   eu-west-3 europe-west9 francecentral francesouth
            61.7   sa-east-1 southamerica-east1 brazilsouth brazilsoutheast
            110    europe-west1
            120    ca-central-1 northamerica-northeast1 northamerica-northeast2 canadacentral canadaeast
            121    europe-southwest1
            127    europe-north1
            190    southamerica-west1
            213.4  eu-south-1 europe-west8
            225    eu-west-2 europe-west2 uksouth ukwest
            278.6  eu-west-1 northeurope
            311    eu-central-1 europe-west3 germanynorth germanywestcentral
            322.2  us-gov-west-1 us-west-1 us-west-2 us-west1 us-west2 us-west3 us-west4 westcentralus westus2 westus3 westus
            328.4  europe-west4 westeurope
            373.2  us-south1 southcentralus
            379.1  us-east-1 us-gov-east-1 us-east1 us-east4 eastus2 eastus3 eastus
            404.1  me-central-1 uaecentral uaenorth
            408    ap-southeast-1 asia-southeast1 southeastasia
            410.6  us-east-2 us-east5 northcentralus
            415.6  ap-northeast-2 asia-northeast3 koreacentral koreasouth
            426.3  us-central1 us-central2 centralus
            456    asia-east1
            465.8  ap-northeast-1 ap-northeast-3 asia-northeast1 asia-northeast2 japaneast japanwest
            505.9  me-south-1
            537.4  cn-north-1 cn-northwest-1
            576    europe-central2
            708.2  ap-south-1 asia-south1 asia-south2 centralindia jioindiacentral jioindiawest southindia westindia
            710    ap-east-1 asia-east2 eastasia
            717.7  ap-southeast-3 asia-southeast2
            760    ap-southeast-2 australia-southeast1 australiacentral2 australiacentral australiaeast
            900.6  af-south-1 southafricanorth southafricawest
            960    australia-southeast2 australiasoutheast
            """;

    /** The regions for which Google publishes a PUE of their own. */
    static final String GCP_PUES = """
            asia-east1:1.12 asia-southeast1:1.13 europe-north1:1.09 europe-west1:1.09 europe-west4:1.07
            us-central1:1.11 us-central2:1.11 us-east4:1.08
            """;

    private CloudFigures() {}
}
